// Prints a config through the client that protoc generates.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	keeperv1 "keeper/test/keeper/v1"
)

func main() {
	connection, err := grpc.NewClient(os.Args[1], grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		log.Fatal(err)
	}
	request := &keeperv1.GetConfigRequest{Name: "push/gate", AsLabels: map[string]string{"cluster": "push", "role": "gate"}}
	config, err := keeperv1.NewConfigsClient(connection).Get(context.Background(), request)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(config.ValueJson)
}
