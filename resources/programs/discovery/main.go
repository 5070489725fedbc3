// Registers one instance of a service, and follows all its instances.
// The key is attached to a lease: kill this program, and etcd deletes the key when the lease ends.
//
//	go mod init example && go mod tidy && go run . [address]
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	endpoints = "http://127.0.0.1:2379"
	name      = "/services/api"
	ttl       = 10 // seconds
)

func main() {
	ctx := context.Background()
	client, err := clientv3.New(clientv3.Config{
		Endpoints:   strings.Split(endpoints, ","),
		DialTimeout: 5 * time.Second,
	})
	check(err)

	// A session is a lease that the client keeps alive.
	session, err := concurrency.NewSession(client, concurrency.WithTTL(ttl))
	check(err)
	go func() {
		<-session.Done()
		log.Fatal("the lease is lost")
	}()

	address := "127.0.0.1:8080"
	if len(os.Args) > 1 {
		address = os.Args[1]
	}
	// This is the format that etcd's gRPC resolver reads.
	value, err := json.Marshal(map[string]any{"Op": 0, "Addr": address, "Metadata": nil})
	check(err)
	_, err = client.Put(ctx, name+"/"+address, string(value), clientv3.WithLease(session.Lease()))
	check(err)

	list, err := client.Get(ctx, name+"/", clientv3.WithPrefix())
	check(err)
	for _, kv := range list.Kvs {
		fmt.Printf("%s %s\n", kv.Key, kv.Value)
	}

	// The watch starts right after the revision of the list, so it misses no change.
	// WithRequireLeader ends it when the member is cut off; otherwise it would just fall silent.
	from := clientv3.WithRev(list.Header.Revision + 1)
	for response := range client.Watch(clientv3.WithRequireLeader(ctx), name+"/", clientv3.WithPrefix(), from) {
		check(response.Err()) // A service would list and watch again.
		for _, event := range response.Events {
			fmt.Printf("%s %s %s\n", event.Type, event.Kv.Key, event.Kv.Value)
		}
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
