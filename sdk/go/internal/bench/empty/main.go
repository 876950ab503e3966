// Empty is the baseline that `npm run bench -- go` compares an idle service with.
package main

import (
	"fmt"
	"time"
)

func main() {
	fmt.Println("ready")
	time.Sleep(time.Hour)
}
