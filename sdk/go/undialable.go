package keeper

import (
	"net"
	"regexp"
	"strings"
)

// hostAndPort matches host:port or a URL. The host may be empty, or an IPv6 address without brackets.
var hostAndPort = regexp.MustCompile(`^(?:[A-Za-z][\w+.-]*://)?([^/?#]*):(\d+)(?:$|[/?#])`)

// undialable says why nobody can dial an address, and what to do. It is empty if the address looks right, or is no host
// and port.
func undialable(address string) string {
	parts := hostAndPort.FindStringSubmatch(address)
	if parts == nil {
		return ""
	}
	switch host, port := strings.Trim(parts[1], "[]"), parts[2]; {
	case strings.Trim(port, "0") == "":
		return "port 0 is no real port. Listen first, and join with the port that you got"
	case host == "" || host == "*" || net.ParseIP(host).IsUnspecified():
		return "it names no host. Listen on it, but join with a name or IP address that others reach, such as 10.0.0.7:" + port
	}
	return ""
}

func (k *Client) warnOfUndialable() {
	for name, address := range k.settings.Identity.Addresses {
		if why := undialable(address); why != "" {
			k.log.Warn("callers cannot dial an address: "+why, "name", name, "address", address)
		}
	}
}
