apiVersion: v2
name: dragoman
description: Kubernetes DRA driver for network devices
type: application
version: 0.1.11
appVersion: 0.1.11
kubeVersion: ">=1.34.0-0"
keywords: [dra, networking, sr-iov, rdma, macvlan]
