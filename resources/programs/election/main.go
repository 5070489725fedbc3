// Campaigns in an election, and leads until you press Enter. Start it twice to see a handover.
// Each candidate writes a key with a lease, and the oldest key leads.
//
//	go mod init example && go mod tidy && go run . [candidate]
package main

import (
	"context"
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
	name      = "/elections/scheduler"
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

	candidate := "go"
	if len(os.Args) > 1 {
		candidate = os.Args[1]
	}
	election := concurrency.NewElection(session, name)
	check(election.Campaign(ctx, candidate)) // Waits until all older keys are gone.
	check(election.Proclaim(ctx, candidate)) // Fails if our own key went in the meantime.

	// Send the token with all you do as leader: a later leader has a higher one.
	fmt.Println("leading with token", election.Rev())
	fmt.Scanln()

	check(election.Resign(ctx))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
