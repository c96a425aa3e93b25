apiVersion: v2
name: moldau
description: An event-streaming platform of Apache Kafka's kind
type: application
version: 0.4.0
appVersion: "0.4.0"
# minDomains of topology spread constraints, and podFailurePolicy of jobs.
kubeVersion: ">=1.31.0-0"
