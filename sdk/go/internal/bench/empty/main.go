// Empty is what `npm run bench -- go` compares a service at rest with.
package main

import (
	"fmt"
	"time"
)

func main() {
	fmt.Println("ready")
	time.Sleep(time.Hour)
}
