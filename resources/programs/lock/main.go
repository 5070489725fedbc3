// Takes a lock, and holds it until you press Enter. Start it twice to see the queue.
// Each worker writes a key with a lease, and the oldest key holds the lock.
//
//	go mod init example && go mod tidy && go run .
package main

import (
	"context"
	"fmt"
	"log"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	endpoints = "http://127.0.0.1:2379"
	name      = "/locks/report"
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

	mutex := concurrency.NewMutex(session, name)
	check(mutex.Lock(ctx)) // Waits until all older keys are gone.

	// The fencing token is the create revision of our key: a later holder has a higher one.
	own, err := client.Get(ctx, mutex.Key())
	check(err)
	if len(own.Kvs) == 0 {
		log.Fatal("the lock is lost")
	}
	token := own.Kvs[0].CreateRevision
	fmt.Println("holding with token", token)
	fmt.Scanln()

	// A holder that pauses can lose the lock unawares, so etcd checks the token with the write.
	write, err := client.Txn(ctx).
		If(mutex.IsOwner()).
		Then(clientv3.OpPut(name+"-result", fmt.Sprint(token))).
		Commit()
	check(err)
	if !write.Succeeded {
		log.Fatal("the lock is lost")
	}
	check(mutex.Unlock(ctx))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
