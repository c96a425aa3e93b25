# Alerts for Moldau. Scrape all controllers of a cluster in one job, and each cluster in its own job.
# `and on (job, instance) moldau_node_info` leaves out other programs that serve the same names, such as Kafka.
# The brokers' rules decide about `moldau_problem`. `max_over_time` bridges the time that a new coordinator needs for that.
groups:
  - name: moldau-availability
    rules:
      - alert: MoldauNodeDown
        expr: |-
          up == 0
          and on (job, instance) last_over_time(moldau_node_info[1d])
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.instance }} does not answer scrapes."
          description: "Start the node, or check the network and the certificate of the scraper."
      - alert: MoldauOperatorDown
        expr: |-
          count by (namespace, job) (last_over_time(moldau_operator_waiting_seconds[1d]))
          unless count by (namespace, job) (moldau_operator_waiting_seconds)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The operator of {{ $labels.job }} is down, so changes wait and the budgets stay as they are."
          description: "Look at the pods of the Deployment NAME-operator."
      - alert: MoldauOperatorWaits
        expr: max by (namespace, job) (moldau_operator_waiting_seconds) > 1800
        labels:
          severity: warning
        annotations:
          summary: "The operator of {{ $labels.job }} makes no progress."
          description: "`kubectl describe configmap NAME-status` and its log say what it waits for, or has refused."
      - alert: MoldauEvictionsHeld
        expr: max by (namespace, job, role) (moldau_operator_budget_held) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "No {{ $labels.role }} of {{ $labels.job }} may be evicted, so drains of machines wait."
          description: "`kubectl describe configmap NAME-status` names the copies or votes that are missing."
      - alert: MoldauShardDown
        expr: moldau_shard_up == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Shard {{ $labels.shard }} of {{ $labels.instance }} is down or does not answer."
          description: "`/readyz` and the log of the unit say why."
      - alert: MoldauNoActiveController
        expr: |-
          (
            sum by (namespace, job) (
              kafka_controller_kafkacontroller_activecontrollercount and on (job, instance) moldau_node_info
            )
            # No controller answers, although some did in the last hour.
            or 0 * count by (namespace, job) (last_over_time(moldau_quorum_term[1h]))
          ) != 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} active controllers instead of 1."
          description: "Topics cannot change and no partition gets a new leader. Start a majority of the controllers."
      - alert: MoldauOfflinePartitions
        expr: |-
          kafka_controller_kafkacontroller_offlinepartitionscount > 0
          and kafka_controller_kafkacontroller_activecontrollercount == 1
          and on (job, instance) moldau_node_info
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.job }} have no leader."
          description: "They cannot be written or read. `moldau cluster health` names them."
      - alert: MoldauCoordinatorOutOfService
        expr: moldau_broker_coordinators_out_of_service > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} coordinators on {{ $labels.instance }} cannot apply their stored records."
          description: "Their groups or transactions are not served. `moldau why` names the records and says what to do."
      - alert: MoldauUnderMinIsrPartitions
        expr: |-
          kafka_server_replicamanager_underminisrpartitioncount > 0
          and on (job, instance) moldau_node_info
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions led by {{ $labels.instance }} have too few in-sync replicas."
          description: "Producers with acks=all are rejected. Start the missing brokers."
      - alert: MoldauUnderReplicatedPartitions
        expr: |-
          kafka_server_replicamanager_underreplicatedpartitions > 0
          and on (job, instance) moldau_node_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions led by {{ $labels.instance }} have a replica that is behind or down."
          description: "Another failure may make them unavailable. `moldau cluster health` names them."
      - alert: MoldauFencedBrokers
        expr: |-
          kafka_controller_kafkacontroller_fencedbrokercount > 0
          and kafka_controller_kafkacontroller_activecontrollercount == 1
          and on (job, instance) moldau_node_info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} brokers of {{ $labels.job }} are down or cut off."
          description: "Start them, or remove them from the cluster."
      - alert: MoldauUncleanLeaderElection
        expr: |-
          increase(kafka_controller_controllerstats_uncleanleaderelections_total[15m]) > 0
          and on (job, instance) moldau_node_info
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has elected a leader that may lack acknowledged records."
          description: "Tell the owners of the topic. Consumers may have read records that no longer exist."
  - name: moldau-nodes
    rules:
      - alert: MoldauOfflineLogDirectory
        expr: |-
          kafka_log_logmanager_offlinelogdirectorycount > 0
          and on (job, instance) moldau_node_info
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} data directories of {{ $labels.instance }} have failed or are missing."
          description: "Their replicas are offline. Repair or replace the disk."
      - alert: MoldauBrokerDemoted
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="broker-demoted"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.name }} is demoted, because its disk, network or process stalls."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauDiskStalled
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="disk-stalled"}[3m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "A disk of broker {{ $labels.name }} hangs, or it stalls and other brokers cannot take over."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauControllerSick
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind=~"voter-stalled|voter-silent|voter-unreachable|voter-emptied|voter-duplicated"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Controller {{ $labels.name }} does not answer, or its disk stalls."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauMemoryFull
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="memory-full"}[3m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.name }} has little or no room for more offsets, groups or transactions."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauClockWrong
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="clock-wrong"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.subject }} {{ $labels.name }} differs from those of the other nodes."
          description: "`moldau why` tells by how much."
      - alert: MoldauQuorumRefused
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="no-active-controller"}[3m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Broker {{ $labels.name }} refuses the controllers, which have another history."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauStrayReplicas
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="stray-replicas"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.name }} keeps records that the metadata does not know."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauBrokerFlapping
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="broker-flapping"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.name }} goes down again and again."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauRepairHeld
        expr: max by (namespace, job) (max_over_time(moldau_controller_repair_held[3m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The cluster needs a repair that it cannot do by itself."
          description: "`moldau why` tells what holds it back, and what to do."
      - alert: MoldauRepairPaused
        expr: max by (namespace, job) (max_over_time(moldau_controller_repair_paused[3m])) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The repair has been paused for 30 minutes."
          description: "After the maintenance, run `moldau cluster repair resume`."
      - alert: MoldauDiskFillingUp
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="disk-filling"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A disk of broker {{ $labels.name }} is nearly full, or will be full soon."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauDiskFull
        expr: moldau_log_free_bytes == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} accepts no more records."
          description: "Its replicas leave the ISR until there is space. Enlarge the disk or delete records."
      - alert: MoldauNodeOverloaded
        expr: avg_over_time(moldau_node_overloaded[5m]) > 0.5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.role }} on {{ $labels.instance }} gets too little processor time."
          description: "Requests and failovers take longer. Raise its CPU limit, free its machine of other work, or lower the load."
      - alert: MoldauEventLoopBlocked
        expr: |-
          nodejs_eventloop_lag_max_seconds > 1
          and on (job, instance) moldau_node_info
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The event loop of {{ $labels.instance }} is blocked for more than a second."
          description: "The node or its host is overloaded. Give it a whole core, or add brokers."
      - alert: MoldauCertificateExpiring
        expr: moldau_tls_certificate_expiry_time_seconds - time() < 7 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A certificate of listener {{ $labels.listener }} on {{ $labels.instance }} expires within 7 days."
          description: "Replace the file. The node reads it again while it runs."
      - alert: MoldauCertificateReloadFailed
        expr: moldau_tls_reload_failed == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Listener {{ $labels.listener }} on {{ $labels.instance }} cannot use its changed key store or trust store."
          description: "It continues with the old one. The log of the node says why."
      - alert: MoldauMetricsDropped
        expr: moldau_metrics_dropped_series > 0
        for: 15m
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.instance }} omits {{ $value }} series from each scrape."
          description: "Series of single partitions are missing. Add brokers, or delete unused groups and topics."
  - name: moldau-groups
    rules:
      - alert: MoldauConsumerGroupBehind
        expr: |-
          max by (namespace, job, consumergroup, topic) (
            label_replace(max_over_time(moldau_problem{kind=~"group-stalled|group-behind"}[3m]), "consumergroup", "$1", "name", "(.*)")
          )
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.consumergroup }} stands still or stays behind in {{ $labels.topic }}."
          description: "`moldau why group {{ $labels.consumergroup }}` tells why, and what to do."
      - alert: MoldauConsumerGroupLagGrowing
        expr: |-
          max by (namespace, job, consumergroup, topic) (
            label_replace(max_over_time(moldau_problem{kind="group-behind"}[3m]), "consumergroup", "$1", "name", "(.*)")
          )
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.consumergroup }} has been too slow for {{ $labels.topic }} for 30 minutes."
          description: "`moldau why group {{ $labels.consumergroup }}` tells why, and what to do."
      - alert: MoldauConsumerGroupLosingRecords
        expr: |-
          max by (namespace, job, consumergroup, topic) (
            label_replace(max_over_time(moldau_problem{kind=~"group-lost-records|group-at-risk"}[3m]), "consumergroup", "$1", "name", "(.*)")
          )
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Group {{ $labels.consumergroup }} has lost unread records of {{ $labels.topic }}, or soon will."
          description: "`moldau why group {{ $labels.consumergroup }}` tells how many, and what to do."
      - alert: MoldauQueueAging
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="queue-aging"}[3m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Jobs of queue {{ $labels.name }} wait too long."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauQueuePaused
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="queue-paused"}[3m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Jobs of queue {{ $labels.name }} wait too long, because it is paused."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells what to do."
      - alert: MoldauQueueRateLimited
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="queue-rate-limited"}[3m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Jobs of queue {{ $labels.name }} wait too long, because it is at its rate limit."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells what to do."
      - alert: MoldauScheduleOverdue
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="schedule-overdue"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A schedule of queue {{ $labels.name }} makes no jobs."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauJobsFailed
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="jobs-failed"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Jobs of queue {{ $labels.name }} have failed for good, and wait to be resent or discarded."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells how many, and what to do."
      - alert: MoldauQueueRefusing
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="queue-refusing"}[3m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Queue {{ $labels.name }} has reached a limit, and refuses jobs."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` names the limit, and tells what to do."
      - alert: MoldauTransactionHanging
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="transaction-hanging"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A transaction of {{ $labels.name }} stays open."
          description: "`moldau why` tells where, and what to do."
      - alert: MoldauWorkStopped
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind=~"task-failed|task-waiting|worker-silent"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.subject }} {{ $labels.name }} has failed, waits or is silent."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauFailoverUnfinished
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="failover-unfinished"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A failover of the mirror {{ $labels.name }} has not ended, or its old source is not fenced."
          description: "`moldau why` tells which, and what to do."
      - alert: MoldauMirrorBehind
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="mirror-behind"}[3m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Mirror {{ $labels.name }} stays behind its source."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauRecordsGivenUp
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind=~"dead-letters-growing|late-records-dropped"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.subject }} {{ $labels.name }} has given up or dropped records."
          description: "`moldau why {{ $labels.subject }} {{ $labels.name }}` tells why, and what to do."
      - alert: MoldauStorageUnreadable
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind=~"storage-damaged|storage-mismatch|storage-adopting|catalog-unreadable"}[3m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Tiered records of {{ $labels.subject }} {{ $labels.name }} cannot be served."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauStorageBehind
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind=~"storage-unavailable|storage-behind|storage-short|catalog-not-saved|storage-settings-differ"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Uploads of {{ $labels.subject }} {{ $labels.name }} fail or lag, so the disks fill."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauStorageNotSwept
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="sweep-stopped"}[3m]))
        for: 5m
        labels:
          severity: info
        annotations:
          summary: "Unused objects stay in the bucket of {{ $labels.job }}."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauStorageNotScrubbed
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="scrub-stopped"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Nothing checks the bucket of {{ $labels.job }} for damage."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauBackupBehind
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="backup-behind"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The newest restore point of {{ $labels.job }} is too old."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauBackupPartial
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="backup-partial"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The newest restore point of {{ $labels.job }} lacks topics."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauBackupDamaged
        expr: max by (namespace, job, subject, name) (max_over_time(moldau_problem{kind="backup-damaged"}[3m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Restore points or a deleted topic of {{ $labels.job }} have records that cannot be read."
          description: "`moldau why` tells why, and what to do."
      - alert: MoldauProblemsUnchecked
        expr: min by (namespace, job) (moldau_problems_unchecked) > 0
        for: 15m
        labels:
          severity: info
        annotations:
          summary: "The brokers of {{ $labels.job }} cannot check everything for problems."
          description: "The alerts miss those parts. `moldau why` names them."
      - alert: MoldauConsumerLagUnknown
        expr: moldau_consumergroup_lag_unknown_offsets > 0
        for: 15m
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.instance }} cannot find the lag of {{ $value }} committed offsets."
          description: "The alerts on lag miss them. Their leaders are down, slow, or of an older version."
      - alert: MoldauDeadLettersWaiting
        expr: moldau_broker_share_dead_letters_waiting > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} records of share groups wait for their dead letters on {{ $labels.instance }}."
          description: "Their group stops when too many wait. The log of the broker says why its dead-letter topic takes none."
      - alert: MoldauQueueFull
        expr: moldau_broker_share_full_partitions > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions of queues on {{ $labels.instance }} deliver no newer jobs, because too many wait."
          description: "`moldau why` names the queue and the limit."
      - alert: MoldauJobsOutliveRetention
        expr: increase(moldau_broker_share_delays_beyond_retention_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Records of share groups on {{ $labels.instance }} are delayed for longer than their topic keeps them."
          description: "Raise retention.ms before they are deleted. The log of the broker names the topic."
      - alert: MoldauJobsDeleted
        expr: increase(moldau_broker_share_deleted_records_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Records on {{ $labels.instance }} were deleted before their share group had finished them."
          description: "The log of the broker names the group and the topic, and moldau group describe counts them."
