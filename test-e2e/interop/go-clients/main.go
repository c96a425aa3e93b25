// A producer and a member of a group, of sarama or kafka-go with their defaults: go-clients LIBRARY BROKERS TOPIC.
// It sends numbers until stdin ends, and prints "sent N", "failed N ERROR" and "read N".
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
)

// Each library starts to print what it reads, and returns how to send a value.
var libraries = map[string]func(brokers []string, topic string) func(value string) error{
	"sarama":   startSarama,
	"kafka-go": startKafkaGo,
}

func main() {
	send := libraries[os.Args[1]](strings.Split(os.Args[2], ","), os.Args[3])
	go func() {
		for number := 0; ; number++ {
			if err := send(strconv.Itoa(number)); err != nil {
				fmt.Printf("failed %d %q\n", number, err)
			} else {
				fmt.Println("sent", number)
			}
			time.Sleep(10 * time.Millisecond)
		}
	}()
	must(io.Copy(io.Discard, os.Stdin))
}

func startSarama(brokers []string, topic string) func(string) error {
	config := sarama.NewConfig()
	// A synchronous producer demands it.
	config.Producer.Return.Successes = true
	producer := must(sarama.NewSyncProducer(brokers, config))
	group := must(sarama.NewConsumerGroup(brokers, topic, config))
	go func() {
		for {
			// It returns at each rebalance, and at each failure.
			if err := group.Consume(context.Background(), []string{topic}, printer{}); err != nil {
				log.Print(err)
				time.Sleep(100 * time.Millisecond)
			}
		}
	}()
	return func(value string) error {
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)})
		return err
	}
}

type printer struct{}

func (printer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		fmt.Println("read", string(message.Value))
		session.MarkMessage(message, "")
	}
	return nil
}

func startKafkaGo(brokers []string, topic string) func(string) error {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: brokers, GroupID: topic, Topic: topic})
	go func() {
		for {
			// ReadMessage would withhold a record whose commit fails.
			message, err := reader.FetchMessage(context.Background())
			if err == nil {
				fmt.Println("read", string(message.Value))
				err = reader.CommitMessages(context.Background(), message)
			}
			if err != nil {
				log.Print(err)
			}
		}
	}()
	writer := &kafka.Writer{Addr: kafka.TCP(brokers...), Topic: topic}
	return func(value string) error {
		return writer.WriteMessages(context.Background(), kafka.Message{Value: []byte(value)})
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
