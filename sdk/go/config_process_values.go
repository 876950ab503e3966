package keeper

import "example.com/keeper/internal/processvalues"

// WithProcessValues fills in ${ref:process#/…} in configs, as KEEPER_PROCESS_VALUES=on does. The values come from the instance
// name, KEEPER_ADDRESS, KEEPER_DATA_DIR and KEEPER_PORT_NAME. Without it they stay text.
func WithProcessValues() Option { return func(o *options) { o.ProcessValues = true } }

// withProcessValues returns a config's JSON as a watcher gets it.
func (c *configs) withProcessValues(w *watcher, data []byte) ([]byte, error) {
	if !processvalues.Has(data) {
		return data, nil
	}
	if values := c.k.settings.ProcessValues; values != nil {
		return values.Fill(data)
	}
	w.warned.Do(func() {
		c.k.log.Warn("${ref:process#/…} stays text: pass keeper.WithProcessValues() to fill it in", "config", w.name)
	})
	return data, nil
}
