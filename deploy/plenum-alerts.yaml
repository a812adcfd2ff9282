# Alerts for Prometheus (rule_files). The name of the job that scrapes Plenum must begin with plenum. Processes that
# share a database, one serving and the others standing by, must be in the same job.
groups:
  - name: plenum
    rules:
      - alert: PlenumNotServing
        expr: sum by (job) (plenum_serving or up{job=~"plenum.*"} * 0) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No process of {{ $labels.job }} serves
          description: >-
            Members cannot enter, and those who were in have lost their connection. Ask each process: plenum health, or
            /readyz, says in words what it waits for. If nothing answers: systemctl status plenum, journalctl -u plenum. If
            it waits for the database: is PostgreSQL up, and may the service connect (plenum check)? If it waits for
            another process, find out which one holds the lock: pg_locks with locktype advisory, pg_stat_activity.

      - alert: PlenumDatabaseFailing
        expr: sum by (job, instance) (increase(plenum_database_failures_total[2m])) > 2
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The database fails what Plenum at {{ $labels.instance }} asks of it
          description: >-
            {{ printf "%.0f" $value }} failures in two minutes: members are told to try again, and nothing is recorded. The
            journal names the reason (databaseLost, entryFailed, readFailed, viewDistrusted). Look at PostgreSQL: its log, free
            disk, max_connections, a failover that has left it read-only. If a right is missing, plenum check says which
            statement to run. Plenum goes on by itself when the database does.

      - alert: PlenumSlowCommits
        expr: >-
          histogram_quantile(0.95, sum by (job, instance, le) (rate(plenum_commit_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Every twentieth commit at {{ $labels.instance }} takes longer than {{ printf "%.1f" $value }} s
          description: >-
            What members say appears that much later. Look at PostgreSQL: disks (iostat, checkpoints in its log), locks
            (pg_stat_activity with wait_event_type Lock; who has locked a membership_ table?), a synchronous standby that is
            slow or away, the network between the two machines.

      - alert: PlenumEventLoopLag
        expr: max by (job, instance) (plenum_event_loop_delay_seconds{percentile="99"}) > 0.2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Plenum at {{ $labels.instance }} is {{ printf "%.2f" $value }} s late with what it does
          description: >-
            The process has more to do than its core can, or the machine does not let it run. Compare
            process_cpu_seconds_total: at one core, look at connections, lines and entries for what has grown, and lower
            -rate (systemctl reload plenum takes it at once); well below, look for what else uses the machine, swapping, or a
            limit on its CPU (CPUQuota, steal time). With -profilelisten a CPU profile shows where the time goes.

      - alert: PlenumConnectionLimit
        expr: >-
          (plenum_connections / (plenum_connections_limit > 0) > 0.9) or
          (sum by (job, instance) (increase(plenum_connections_refused_total{reason=~"too many connections.*"}[5m])) > 0)
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: Plenum at {{ $labels.instance }} refuses connections, or is about to
          description: >-
            Pages that are refused try again, and their members wait outside. If these are members, raise -maxconnections
            (mind LimitNOFILE and the proxy's own limits: two descriptors a connection there) or, where many share one
            address, -maxperaddress, in the file of -config: systemctl reload plenum takes both at once. If many are from
            few addresses (connectionRefused in the journal), block these in front.

      - alert: PlenumBusLost
        expr: min by (job, instance) (plenum_bus_connected) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Plenum at {{ $labels.instance }} does not hear the other nodes
          description: >-
            In meetings that other nodes own its members can read along, but cannot speak, vote or enter.
            busLost in the journal has the reason. With -bus postgres look at the
            database's connections; else at the server of NATS, its address, user and password. Nothing stored is lost.

      - alert: PlenumLogLost
        expr: sum by (job, instance) (increase(plenum_log_entries_lost_total[5m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Plenum at {{ $labels.instance }} cannot write its log
          description: >-
            {{ printf "%.0f" $value }} entries were lost in five minutes: whoever reads the log is gone or does not keep up,
            or its disk is full. The meetings go on. Look at journald (systemctl status systemd-journald), the log shipper
            or df; logIncomplete says how many are missing once it works again. A pipe whose reader is gone for good needs a
            restart, between meetings.

      - alert: PlenumRecordChanged
        expr: sum by (job, instance) (increase(plenum_log_entries_total{event=~"recordChanged|minutesRefused"}[15m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The record of an assembly is not what Plenum at {{ $labels.instance }} has sealed
          description: >-
            Lines of a meeting were changed or deleted in the database after the record had its digest. The journal names the
            meeting and the line up to which it was sealed (recordChanged); the meeting and its minutes say it too. Find out who
            has done it, and why: a correction belongs into the minutes, as a note.

      - alert: PlenumBusAway
        expr: >-
          (plenum_topic_source_connections{state="wanted"} > 0) unless on (job, instance)
          (plenum_topic_source_connections{state="up"} > 0)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Plenum at {{ $labels.instance }} has no connection to its message bus
          description: >-
            Pages that read topics stay connected, are told so, and see nothing new. The journal says why (topicSourceDown,
            topicSourceTrouble): is the broker up, does it know the user of -topic, is its certificate still good, may the
            service reach it (IPAddressAllow)? Plenum tries again every 5 s at the latest.

      - alert: PlenumTopicGaps
        expr: sum by (job, instance) (increase(plenum_topic_gaps_total[10m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Plenum at {{ $labels.instance }} may have missed messages of its bus
          description: >-
            A connection to the bus was lost {{ printf "%.0f" $value }} times in ten minutes, and the bus keeps nothing for
            later, or no longer what is missing. Readers were told. Look at the broker's log and at the network for what ends
            connections; with a stream (RabbitMQ, JetStream, Redis) nothing would be missing.

      - alert: PlenumBadMessages
        expr: >-
          sum by (job, instance) (rate(plenum_topic_messages_total{result=~"bad|large"}[10m])) /
          sum by (job, instance) (rate(plenum_topic_messages_total[10m])) > 0.01
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Of the bus's messages {{ $labels.instance }} leaves out {{ $value | humanizePercentage }}
          description: >-
            They reach no page. topicDropped in the journal says why, once a minute: body is no JSON (-topic-body text takes
            all), large is above -topic-maxbody, signature is not by whom -topic-verify names, topic is empty, too long or has
            control characters, parts is no topic with a body. Find out who publishes them.
