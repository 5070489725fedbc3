// Reads the settings under a prefix, and follows their changes.
// Given a setting and a value, it changes the setting unless somebody else was faster.
//
//	go mod init example && go mod tidy && go run . [setting value]
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	endpoints = "http://127.0.0.1:2379"
	name      = "/config/app"
)

func main() {
	ctx := context.Background()
	client, err := clientv3.New(clientv3.Config{
		Endpoints:   strings.Split(endpoints, ","),
		DialTimeout: 5 * time.Second,
	})
	check(err)

	list, err := client.Get(ctx, name+"/", clientv3.WithPrefix())
	check(err)
	seen := map[string]int64{}
	for _, kv := range list.Kvs {
		seen[string(kv.Key)] = kv.ModRevision
		fmt.Printf("%s %s\n", kv.Key, kv.Value)
	}

	if len(os.Args) == 3 {
		key := name + "/" + os.Args[1]
		// The mod revision is that of the last change, or 0 for a key that does not exist.
		change, err := client.Txn(ctx).
			If(clientv3.Compare(clientv3.ModRevision(key), "=", seen[key])).
			Then(clientv3.OpPut(key, os.Args[2])).
			Commit()
		check(err)
		if !change.Succeeded {
			log.Fatal("somebody else changed the setting first")
		}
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
