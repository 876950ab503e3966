package decode

import "reflect"

// The defaults may share memory with a value that the program is reading, and with the defaults of the next decoding.
// So the decoder copies what it, or an unmarshal method, is about to write.

// allocate makes a pointer point to memory that the decoder may write.
func (d *decoder) allocate(v reflect.Value) error {
	switch {
	case v.IsNil() && !v.CanSet():
		return d.misfit("the embedded pointer to the unexported struct %s is nil: export the struct, or embed it without *", v.Type().Elem())
	case v.IsNil():
		v.Set(reflect.New(v.Type().Elem()))
	case !d.inPlace:
		copyPointee(settable(v))
	}
	return nil
}

// own makes a map one that the decoder may write. It keeps the entries, as all four libraries do.
func (d *decoder) own(v reflect.Value) {
	if d.inPlace && !v.IsNil() {
		return
	}
	fresh := reflect.MakeMapWithSize(v.Type(), v.Len())
	for key, value := range v.Seq2() {
		fresh.SetMapIndex(key, value)
	}
	v.Set(fresh)
}

// noKeys is data that leads to no field and no item.
var noKeys = raw("null")

// detach makes v a value that an unmarshal method may decode data into. It follows only the pointers that data leads to,
// because another may be that of a logger or a connection.
func (d *decoder) detach(data raw, v reflect.Value) {
	if v.IsZero() {
		return
	}
	switch v = settable(v); v.Kind() {
	case reflect.Pointer:
		copyPointee(v)
		d.detach(data, v.Elem())
	case reflect.Interface:
		held := reflect.New(v.Elem().Type()).Elem()
		held.Set(v.Elem())
		d.detach(data, held)
		v.Set(held)
	case reflect.Map:
		d.own(v)
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		d.detachItems(data, v)
	case reflect.Array:
		d.detachItems(data, v)
	case reflect.Struct:
		d.detachFields(data, v)
	}
}

func (d *decoder) detachItems(data raw, v reflect.Value) {
	if !data.isArray() {
		return
	}
	index := 0
	for item := range data.items() {
		if index == v.Len() {
			return
		}
		d.detach(item, v.Index(index))
		index++
	}
}

func (d *decoder) detachFields(data raw, v reflect.Value) {
	// A method may write to fields that no key names: the digits of a big.Int, or the embedded pointer that gave the method.
	for f, value := range v.Fields() {
		if kind := f.Type.Kind(); kind != reflect.Pointer && kind != reflect.Interface || f.Anonymous && methodsAt(pointee(f.Type), place{}) != nil {
			d.detach(noKeys, value)
		}
	}
	if !data.isObject() {
		return
	}
	detachField := func(data raw, f *field) {
		if target, err := d.reach(v, f); err == nil {
			d.detach(data, target)
		}
	}
	t := tableOf(v.Type())
	for key, value := range data.members() {
		if found, _ := t.find(key); found.claim != nil {
			detachField(value, found.field)
		}
	}
	for _, f := range t.readers {
		detachField(data, f)
	}
}

func copyPointee(v reflect.Value) {
	fresh := reflect.New(v.Type().Elem())
	fresh.Elem().Set(v.Elem())
	v.Set(fresh)
}

// settable lets the decoder replace an unexported field by a copy of itself.
func settable(v reflect.Value) reflect.Value {
	if v.CanSet() {
		return v
	}
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
}
