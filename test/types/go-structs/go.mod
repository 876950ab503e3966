// The path lies below the SDK's, so that the program may import its internal packages.
module example.com/keeper/test/structs

go 1.27.0

require (
	example.com/keeper v0.0.0
	github.com/BurntSushi/toml v1.6.0
	github.com/go-viper/mapstructure/v2 v2.6.0
	gopkg.in/yaml.v3 v3.0.1
)

require google.golang.org/protobuf v1.36.12 // indirect

replace example.com/keeper => ../../../sdk/go
