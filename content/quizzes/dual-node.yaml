- id: M7-Q2
  revision: 2
  type: single
  level: understand
  topics: [quorum-partition]
  lesson: L7.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-qdevice-liefert-die-dritte-stimme'
    en: '#the-qdevice-casts-the-third-vote'
  question:
    de: Der Host Ihres QDevice ist ausgefallen. Beide Nodes laufen und erreichen einander. Was bedeutet das für den Cluster?
    en: The host of your QDevice has failed. Both nodes are running and can reach each other. What does this mean for the cluster?
  options:
    - de: Er arbeitet weiter, verkraftet aber keinen Node-Ausfall mehr.
      en: It keeps working, but cannot survive a node failure.
      right: true
      why:
        de: Die Nodes haben zwei von drei Stimmen, also Quorum ohne Reserve.
        en: The nodes have two of the three votes, which is quorum with none to spare.
    - de: Er arbeitet weiter und rechnet jetzt mit nur zwei Stimmen.
      en: It works, and now counts only two votes in all.
      why:
        de: Die Mehrheit bemisst sich weiter an allen drei Stimmen, auch wenn eine fehlt.
        en: The majority is still measured against all three votes, even when one is missing.
    - de: Er ist schreibgeschützt, bis das QDevice zurückkehrt.
      en: It is read-only until the QDevice returns.
      why:
        de: Das QDevice hat nur eine Stimme und kein Vetorecht.
        en: The QDevice has only one vote and no veto.
    - de: Beide Nodes starten nach etwa einer Minute von selbst neu.
      en: Both nodes reset themselves after about a minute.
      why:
        de: Ein Node setzt sich nur zurück, wenn er das Quorum verliert.
        en: A node resets itself only if it loses quorum.

- id: M7-Q3
  revision: 2
  type: single
  level: analyse
  topics: [quorum-partition]
  lesson: L7.3
  source:
    title: corosync-qdevice(8)
  read:
    de: '#das-qdevice-liefert-die-dritte-stimme'
    en: '#the-qdevice-casts-the-third-vote'
  question:
    de: Sie haben den Cluster auf PMX1 erstellt und PMX2 aufgenommen, auf dem jetzt alle VMs laufen. Die Corosync-Links zwischen beiden fallen aus, das QDevice erreichen beide noch. Wer bekommt dessen Stimme?
    en: You created the cluster on PMX1 and joined PMX2, which now runs all the VMs. The Corosync links between them fail, but both can still reach the QDevice. Which node gets its vote?
  options:
    - de: PMX1, weil er die kleinere Node-Nummer hat
      en: PMX1, as it has the lower node number
      right: true
      why:
        de: Der Cluster nummeriert seine Nodes beim Beitritt, und das QDevice stimmt für die kleinste Nummer.
        en: The cluster numbers its nodes as they join, and the QDevice votes for the lowest number.
    - de: PMX2, weil dort die Gäste laufen
      en: PMX2, as it runs the guests
      why:
        de: Das QDevice weiß nicht, wo die Gäste laufen.
        en: The QDevice does not know where the guests are running.
    - de: Ein zufällig gewählter Node
      en: One of them, chosen at random
      why:
        de: Die Wahl folgt einer festen Regel und ist deshalb vorhersehbar.
        en: The choice follows a fixed rule, so you can predict it.
    - de: Beide, weil beide das QDevice erreichen
      en: Both, as both can reach the QDevice
      why:
        de: Dann hätten zwei Seiten Quorum, und genau das verhindert das QDevice.
        en: Two sides would then have quorum, which is exactly what the QDevice prevents.

- id: M7-Q4
  revision: 2
  type: single
  level: analyse
  topics: [quorum-partition]
  lesson: L7.4
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#wenn-ein-node-von-selbst-neu-startet'
    en: '#when-a-node-reboots-by-itself'
  question:
    de: Ihr Cluster hat zwei Nodes und kein QDevice. Auf PMX2 läuft eine HA-VM, als PMX1 den Strom verliert. Was geschieht mit dieser VM?
    en: Your cluster has two nodes and no QDevice. An HA VM is running on PMX2 when PMX1 loses power. What happens to this VM?
  options:
    - de: Sie stürzt ab, weil PMX2 sich selbst zurücksetzt.
      en: It crashes, because PMX2 then resets itself.
      right: true
      why:
        de: PMX2 hat nur eine von zwei Stimmen, und ein Node mit HA-Ressourcen startet nach etwa einer Minute ohne Quorum neu.
        en: PMX2 has only one of two votes, and a node with HA resources resets itself after about a minute without quorum.
    - de: Sie läuft weiter, lässt sich aber nicht ändern.
      en: It keeps running, but cannot be changed.
      why:
        de: Das gilt nur auf Nodes, auf denen HA nicht aktiv ist.
        en: That is true only on nodes where HA is not active.
    - de: Sie läuft weiter, falls PMX2 der HA-Master ist.
      en: It keeps running if PMX2 is the HA master.
      why:
        de: Auch der Master braucht Quorum und hat keine zusätzliche Stimme.
        en: The master needs quorum too, and has no extra vote.
    - de: Sie pausiert, bis PMX1 zurück ist.
      en: It is paused until PMX1 is back.
      why:
        de: HA hält Gäste nicht an, sondern setzt den ganzen Node zurück.
        en: HA does not pause guests. It resets the whole node.

- id: M7-Q5
  revision: 3
  type: order
  level: understand
  topics: [failover-order]
  lesson: L7.4
  source:
    title: 'pve-ha-manager: CRM.pm, LRM.pm, NodeStatus.pm, watchdog-mux.c'
    url: https://git.proxmox.com/?p=pve-ha-manager.git
  read:
    de: '#einen-failover-im-log-lesen'
    en: '#reading-a-failover-in-the-log'
  question:
    de: PMX1 verliert den Strom, der HA-Master läuft auf PMX2. In welcher Reihenfolge sehen Sie diese Ereignisse im Log?
    en: PMX1 loses power while the HA master is on PMX2. In what order do you see these events in the log?
  items:
    - de: Corosync meldet, dass PMX1 fehlt.
      en: Corosync reports that PMX1 is missing.
      why:
        de: Corosync bemerkt binnen Sekunden, dass PMX1 nicht mehr antwortet.
        en: Corosync notices within seconds that PMX1 no longer answers.
    - de: Die VM wechselt von `started` auf `fence`.
      en: The VM changes from `started` to `fence`.
      why:
        de: Der Master wartet 60 Sekunden, damit eine kurze Störung nichts auslöst.
        en: The master waits 60 seconds so that a brief glitch triggers nothing.
    - de: Der Master übernimmt den Lock von PMX1.
      en: The master takes the lock of PMX1.
      why:
        de: Der Lock läuft nach 120 Sekunden ab, und das bestätigt das Fencing.
        en: The lock expires after 120 seconds, which confirms the fencing.
    - de: Die VM wechselt auf `recovery` und wird PMX2 zugeteilt.
      en: The VM enters `recovery` and is assigned to PMX2.
      why:
        de: Erst nach dem Fencing steht fest, dass die VM auf PMX1 nicht mehr läuft.
        en: Only after the fencing is it certain that the VM has stopped on PMX1.
    - de: PMX2 startet die VM.
      en: PMX2 starts the VM.
      why:
        de: Der Local Resource Manager auf PMX2 führt die Entscheidung des Masters aus.
        en: The local resource manager on PMX2 carries out the master’s decision.
  why:
    de: Der Cluster erkennt den Ausfall, wartet das Fencing ab und startet erst dann neu.
    en: The cluster detects the failure, waits for the fencing and only then restarts the guest.

- id: M7-Q6
  revision: 2
  type: numeric
  level: apply
  template: watchdog-overlap
  lesson: L7.4
  source:
    title: 'pve-ha-manager: CRM.pm, LRM.pm, NodeStatus.pm, watchdog-mux.c'
    url: https://git.proxmox.com/?p=pve-ha-manager.git
  read:
    de: '#warum-sie-die-wartezeit-nicht-kürzen-können'
    en: '#why-you-cannot-shorten-the-wait'
  question:
    de: Angenommen, der Watchdog würde einen isolierten Node erst nach {watchdog} s zurücksetzen. Sein Lock läuft wie üblich ab, gezählt ab demselben Moment. Wie viele Sekunden lang liefe der Node nach Ablauf des Locks noch weiter?
    en: Suppose the watchdog did not reset an isolated node until {watchdog} s had passed. Its lock expires as usual, counted from the same moment. For how many seconds would the node keep running after its lock had expired?
  answer: { value: '{answer}', unit: s, tolerance: 0 }
  why:
    de: 'Der Lock läuft nach {lock} s ab: {watchdog} − {lock} = {answer} s. In dieser Zeit könnte eine VM doppelt laufen, deshalb muss der Watchdog zuerst auslösen.'
    en: 'The lock expires after {lock} s: {watchdog} − {lock} = {answer} s. A VM could run twice during that time, which is why the watchdog has to fire first.'

- id: M7-Q7
  revision: 2
  type: single
  level: analyse
  topics: [failover-order]
  lesson: L8.3
  source:
    title: 'pve-ha-manager: CRM.pm, LRM.pm, NodeStatus.pm, watchdog-mux.c'
    url: https://git.proxmox.com/?p=pve-ha-manager.git
  read:
    de: '#die-phasen-eines-failovers'
    en: '#the-phases-of-a-failover'
  question:
    de: Bei zwei Tests ziehen Sie jeweils den Stecker des Nodes mit der VM. Ein Failover dauert vier Minuten, der andere nur drei, obwohl die VM gleich schnell bootet. Was war beim langsameren Test anders?
    en: In two tests, you pull the plug on the node that runs the VM. One failover takes four minutes, and the other only three, although the VM boots equally fast. What was different in the slower test?
  options:
    - de: Der Node war der HA-Master.
      en: The node was the HA master.
      right: true
      why:
        de: Der andere Node muss erst diese Rolle übernehmen, und das dauert etwa eine Minute.
        en: The other node first has to take over that role, which takes about a minute.
    - de: Das Replikat der VM war deutlich älter.
      en: The VM’s replica was much older.
      why:
        de: Das Alter des Replikats bestimmt den Datenverlust und verzögert den Start nicht.
        en: The age of the replica determines the data loss and does not delay the start.
    - de: Der ausgefallene Node hatte die kleinere Nummer.
      en: The failed node had the lower number.
      why:
        de: Die Nummer zählt nur, wenn beide Nodes das QDevice noch erreichen.
        en: The number matters only if both nodes can still reach the QDevice.
    - de: Die VM belegte mehr Arbeitsspeicher.
      en: The VM was using more memory.
      why:
        de: Bei einem Failover wird kein Arbeitsspeicher kopiert.
        en: No memory is copied during a failover.

- id: M7-Q8
  revision: 2
  type: numeric
  level: apply
  topics: [rpo-failed-runs]
  template: failed-runs
  lesson: L7.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#fehlgeschlagene-läufe-lassen-das-replikat-altern'
    en: '#failed-runs-make-the-replica-older'
  question:
    de: Ein Job repliziert alle 15 Minuten. Der Lauf von {success} Uhr war erfolgreich, seit {failure} Uhr schlägt jeder Versuch fehl. Um {crash} Uhr fällt der Node aus. Wie viele Minuten an Daten fehlen nach dem Failover?
    en: A job replicates every 15 minutes. The run at {success} succeeded, but every attempt since {failure} has failed. The node fails at {crash}. How many minutes of data are missing after the failover?
  answer: { value: '{answer}', unit: min, tolerance: 0.5 }
  why:
    de: Das Replikat zeigt den Stand vom Beginn des letzten erfolgreichen Laufs, also von {success} Uhr.
    en: The replica shows the state at the start of the last successful run, which was {success}.
  errors:
    - value: 15
      why:
        de: Das Intervall begrenzt den Verlust nur, solange jeder Lauf gelingt.
        en: The interval limits the loss only as long as every run succeeds.
    - value: '{slip}'
      why:
        de: Auch die 15 Minuten vor dem ersten Fehlschlag wurden nie übertragen.
        en: The 15 minutes before the first failure were never transferred either.

- id: M7-Q9
  revision: 2
  type: single
  level: understand
  lesson: L8.3
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#bevor-der-ausgefallene-node-zurückkehrt'
    en: '#before-the-failed-node-returns'
  question:
    de: Nach einem Failover läuft die VM auf PMX2. Sie schalten PMX1 wieder ein, auf dessen Disk noch nicht replizierte Daten liegen. Was geschieht mit ihnen, wenn Sie nichts tun?
    en: After a failover, the VM runs on PMX2. You power PMX1 back on, and its disk still holds data that was never replicated. What happens to that data if you do nothing?
  options:
    - de: Die Replikation verwirft sie.
      en: Replication discards it.
      right: true
      why:
        de: Der Job läuft jetzt von PMX2 nach PMX1 und überschreibt dort die alte Disk.
        en: The job now runs from PMX2 to PMX1 and overwrites the old disk there.
    - de: ZFS führt sie mit den Daten von PMX2 zusammen.
      en: ZFS merges it with the data on PMX2.
      why:
        de: ZFS kann zwei auseinandergelaufene Stände einer Disk nicht zusammenführen.
        en: ZFS cannot merge two versions of a disk that have diverged.
    - de: Proxmox VE sichert sie in einem Snapshot.
      en: Proxmox VE saves it in a snapshot.
      why:
        de: Nichts sichert sie von selbst. Sie müssen die alte Disk vorher umbenennen.
        en: Nothing saves it automatically. You have to rename the old disk beforehand.
    - de: Der Job stoppt, bis Sie entscheiden.
      en: The job stops until you decide what to do.
      why:
        de: Der erste Lauf überschreibt die Daten ohne Rückfrage.
        en: The first run overwrites the data without asking.

- id: M7-Q10
  revision: 2
  type: read-output
  level: analyse
  topics: [rpo-failed-runs]
  template: replication-status
  lesson: L7.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#fehlgeschlagene-läufe-lassen-das-replikat-altern'
    en: '#failed-runs-make-the-replica-older'
  question:
    de: Der Job soll alle fünf Minuten laufen. Wie groß wäre der Datenverlust, wenn PMX1 jetzt ausfiele?
    en: The job is scheduled to run every five minutes. How much data would be missing if PMX1 failed now?
  output: '{output}'
  options:
    - de: Etwa {answer} Minuten
      en: About {answer} minutes
      right: true
      why:
        de: '`LastSync` nennt den letzten erfolgreichen Lauf, und der begann um {last} Uhr.'
        en: '`LastSync` shows the last successful run, which started at {last}.'
    - de: Höchstens 5 Minuten
      en: At most 5 minutes
      why:
        de: Das gälte ungefähr bei `FailCount` 0. Hier sind {failures} Läufe fehlgeschlagen.
        en: That would be about right with a `FailCount` of 0, but {failures} runs have failed.
    - de: Etwa {byCount} Minuten
      en: About {byCount} minutes
      why:
        de: Nach Fehlern wachsen die Pausen, `FailCount` mal Intervall ist daher zu wenig.
        en: The pauses grow after failures, so `FailCount` times the interval is too low.
    - de: Unter 1 Sekunde
      en: Less than a second
      why:
        de: '`Duration` ist nur die Dauer des letzten Versuchs.'
        en: '`Duration` is only how long the last attempt took.'

- id: M7-Q11
  revision: 2
  type: multiple
  level: understand
  lesson: L7.5
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#die-vm-als-ha-ressource-eintragen'
    en: '#add-the-vm-as-an-ha-resource'
  question:
    de: Eine VM liegt auf lokalem ZFS und soll nach einem Ausfall von selbst auf dem anderen Node starten. Was ist dafür nötig?
    en: A VM is stored on local ZFS and should restart on the other node by itself after a failure. What does this require?
  options:
    - de: Alle ihre Disks werden repliziert.
      en: All of its disks are replicated.
      right: true
      why:
        de: Fehlt auf dem anderen Node auch nur eine Disk, scheitert der Start.
        en: If even one disk is missing on the other node, the start fails.
    - de: Beide Nodes haben dieselbe Storage-ID.
      en: Both nodes have the same storage ID.
      right: true
      why:
        de: Die Konfiguration der VM verweist über die Storage-ID auf ihre Disks.
        en: The VM’s configuration refers to its disks by the storage ID.
    - de: Sie ist als HA-Ressource eingetragen.
      en: It is configured as an HA resource.
      right: true
      why:
        de: Die Replikation kopiert nur Daten und startet keine Gäste.
        en: Replication only copies data and does not start guests.
    - de: Der übrige Node behält das Quorum.
      en: The remaining node keeps quorum.
      right: true
      why:
        de: Ohne Mehrheit darf er keinen Gast übernehmen, dafür braucht er das QDevice.
        en: Without a majority it may not take over any guest, which is why it needs the QDevice.
    - de: Der Storage ist als gemeinsam genutzt markiert.
      en: The storage is marked as shared.
      why:
        de: Die Pools sind lokal, und die Replikation ersetzt den gemeinsamen Storage.
        en: The pools are local, and replication takes the place of shared storage.

- id: M7-Q12
  type: single
  level: analyse
  topics: [quorum-partition]
  template: qdevice-quorum
  lesson: L7.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-qdevice-liefert-die-dritte-stimme'
    en: '#the-qdevice-casts-the-third-vote'
  question:
    de: Ihr Cluster besteht aus PMX1, PMX2 und einem QDevice. {event} Wer hat danach das Quorum?
    en: Your cluster consists of PMX1, PMX2 and a QDevice. {event} Which nodes have quorum afterwards?
  watch: '{watch}'
  options:
    - de: Nur PMX1
      en: Only PMX1
      right: '{isFirst}'
      why:
        de: Die Nodes sind getrennt, erreichen aber beide das QDevice. Es gibt seine Stimme PMX1, dem Node mit der kleineren Nummer.
        en: The nodes are separated, but both reach the QDevice. It votes for PMX1, which has the lower number.
      whyNot:
        de: Dazu müsste PMX1 von PMX2 getrennt sein und das QDevice noch erreichen. Das QDevice erreicht er hier aber nicht.
        en: PMX1 would have to be separated from PMX2 and still reach the QDevice. Here, it cannot reach the QDevice.
    - de: Nur PMX2
      en: Only PMX2
      right: '{isSecond}'
      why:
        de: PMX1 ist isoliert und hat nur seine eigene Stimme. PMX2 hat mit dem QDevice zwei von drei Stimmen.
        en: PMX1 is isolated and has only its own vote. PMX2 and the QDevice have two of the three votes.
      whyNot:
        de: Dazu müsste PMX2 als einziger Node das QDevice erreichen. Das ist hier nicht der Fall.
        en: PMX2 would have to be the only node that reaches the QDevice. That is not the case here.
    - de: Beide Nodes
      en: Both nodes
      right: '{isBoth}'
      why:
        de: Die Nodes erreichen einander weiterhin und haben auch ohne das QDevice zwei von drei Stimmen.
        en: The nodes still reach each other and have two of the three votes even without the QDevice.
      whyNot:
        de: Die Nodes erreichen einander nicht mehr über Corosync. Deshalb kann höchstens einer Quorum haben.
        en: The nodes no longer reach each other through Corosync, so at most one of them can have quorum.
    - de: Keiner
      en: Neither
      right: '{isNeither}'
      why:
        de: Mit dem QDevice und PMX1 fehlen zwei der drei Stimmen. PMX2 allein hat keine Mehrheit.
        en: With the QDevice and PMX1 down, two of the three votes are gone. PMX2 alone has no majority.
      whyNot:
        de: Zwei der drei Stimmen kommen hier noch zusammen, und das genügt für das Quorum.
        en: Two of the three votes are still in contact here, which is enough for quorum.

- id: M7-Q13
  type: single
  level: analyse
  template: failover-without-qdevice
  lesson: L7.5
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#die-vm-als-ha-ressource-eintragen'
    en: '#add-the-vm-as-an-ha-resource'
  question:
    de: Ihr Cluster hat zwei Nodes und kein QDevice. VM 100 läuft als replizierte HA-Ressource auf PMX1. Jetzt verliert {host} den Strom. Wo läuft die VM fünf Minuten später?
    en: Your cluster has two nodes and no QDevice. VM 100 runs on PMX1 as a replicated HA resource. Now {host} loses power. Where is the VM running five minutes later?
  watch: '{watch}'
  options:
    - de: Weiterhin auf PMX1
      en: Still on PMX1
      right: '{isFirst}'
      why:
        de: Selbst mit Strom verliert PMX1 ohne PMX2 das Quorum und setzt sich zurück.
        en: Even if it has power, PMX1 loses quorum without PMX2 and resets itself.
    - de: Auf PMX2
      en: On PMX2
      right: '{isSecond}'
      why:
        de: PMX2 hat allein nur eine von zwei Stimmen und darf nichts übernehmen.
        en: On its own, PMX2 has only one of two votes and may not take over anything.
    - de: Auf beiden Nodes
      en: On both nodes
      right: '{isBoth}'
      why:
        de: Ohne Mehrheit startet HA keinen Gast, schon gar keinen zweiten.
        en: Without a majority, HA starts no guest at all, let alone a second copy.
    - de: Auf keinem Node
      en: On no node
      right: '{isNeither}'
      why:
        de: Der übrige Node hat kein Quorum. Ohne dritte Stimme stoppt jeder Node-Ausfall die HA-Gäste.
        en: The remaining node has no quorum. Without a third vote, the failure of either node stops the HA guests.

- id: M7-Q14
  type: single
  level: analyse
  lesson: L7.6
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#corosync-braucht-eigene-netze'
    en: '#corosync-needs-dedicated-networks'
  question:
    de: Ein intakter Node mit HA-Gästen startet in manchen Nächten kurz nach Beginn des Backups neu. Alle Dienste teilen sich eine Netzwerkkarte. Was behebt die Ursache?
    en: On some nights, a healthy node with HA guests reboots shortly after the backup starts. All traffic shares one network card. What fixes the cause?
  options:
    - de: Ein eigenes Netz für Corosync
      en: A dedicated network for Corosync
      right: true
      why:
        de: Das Backup verzögert die Pakete von Corosync, der Node verliert das Quorum und setzt sich zurück.
        en: The backup delays Corosync’s packets, so the node loses quorum and resets itself.
    - de: Den Neustart per Hardware statt per Software auslösen
      en: Triggering the reset in hardware instead of software
      why:
        de: Der Node verlöre weiterhin das Quorum und würde genauso neu starten.
        en: The node would still lose quorum, and would be reset just the same.
    - de: Ein eigenes VLAN auf derselben Karte
      en: A separate VLAN on the same card
      why:
        de: Ein VLAN allein reserviert keine Bandbreite, die Leitung bleibt verstopft.
        en: A VLAN by itself reserves no bandwidth, so the link stays congested.
    - de: Mehr RAM für den Cache von ZFS
      en: More RAM for the ZFS cache
      why:
        de: Der Neustart kommt vom Fencing und nicht von knappem Arbeitsspeicher.
        en: The reboot is caused by fencing, not by a lack of memory.

- id: M7-Q15
  type: single
  level: apply
  lesson: L7.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-qdevice-liefert-die-dritte-stimme'
    en: '#the-qdevice-casts-the-third-vote'
  question:
    de: Sie suchen einen Platz für das QDevice Ihres Clusters aus zwei Nodes. Welcher ist geeignet?
    en: You are looking for a place to run the QDevice for your two-node cluster. Which one is suitable?
  options:
    - de: Ein Mini-PC in der Filiale, 20 ms entfernt
      en: A mini PC in a branch office, 20 ms away
      right: true
      why:
        de: Das QDevice muss unabhängig von den Nodes sein und braucht keine niedrige Latenz.
        en: The QDevice has to be independent of the nodes and does not need low latency.
    - de: Eine HA-VM im selben Cluster, die mit umzieht
      en: An HA VM in the same cluster, so it fails over
      why:
        de: Fällt ihr Node aus, fehlt genau die Stimme, die ihr eigener Failover bräuchte.
        en: If its node fails, the very vote that its own failover needs is missing.
    - de: Ein Container auf dem Node ohne Gäste
      en: A container on the node that has no guests
      why:
        de: Mit diesem Node fielen zwei der drei Stimmen zugleich aus.
        en: Two of the three votes would fail together with that node.
    - de: Direkt auf beiden Nodes, je eine Instanz
      en: One instance directly on each node
      why:
        de: Ein Cluster nutzt genau ein QDevice, und das muss außerhalb laufen.
        en: A cluster uses exactly one QDevice, and it has to run outside the cluster.

- id: M7-Q16
  revision: 2
  type: single
  level: apply
  topics: [rpo-failed-runs]
  lesson: L8.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#was-ein-replikationslauf-kopiert'
    en: '#what-a-replication-run-copies'
  question:
    de: Ein Job mit dem Zeitplan `*/1` schlägt seit Stunden fehl, weil der Ziel-Pool voll war. Sie haben gerade Platz geschaffen. Wann läuft er wieder, wenn Sie sonst nichts tun?
    en: A job with the schedule `*/1` has been failing for hours because the target pool was full. You have just freed some space. When does it run again if you do nothing else?
  options:
    - de: Binnen einer halben Stunde
      en: Within half an hour
      right: true
      why:
        de: Nach mehreren Fehlern versucht es der Job nur noch alle 30 Minuten. Mit `pvesr schedule-now` sparen Sie die Wartezeit.
        en: After several failures, the job retries only every 30 minutes. To skip the wait, run `pvesr schedule-now`.
    - de: Immer binnen einer Minute
      en: Always within a minute
      why:
        de: Nach Fehlern gilt nicht der Zeitplan, sondern eine Pause von bis zu einer halben Stunde.
        en: After a failure, the schedule gives way to a pause of up to half an hour.
    - de: Frühestens am nächsten Tag
      en: Not before the next day
      why:
        de: Die Pause zwischen den Versuchen wird nie länger als eine halbe Stunde.
        en: The pause between attempts never grows beyond half an hour.
    - de: Nie, bis Sie ihn aktivieren
      en: Never, until you enable it
      why:
        de: Ein fehlgeschlagener Job bleibt aktiviert und versucht es von selbst weiter.
        en: A failing job stays enabled and keeps trying by itself.

- id: M7-Q17
  type: numeric
  level: apply
  template: first-copy
  lesson: L8.2
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#was-ein-replikationslauf-kopiert'
    en: '#what-a-replication-run-copies'
  question:
    de: Sie legen einen Replikationsjob für eine VM mit {size} GB Daten an. Wie viele Minuten dauert der erste Lauf mindestens über ein Netz mit {rate} Gbit/s?
    en: You create a replication job for a VM with {size} GB of data. Over a {rate} Gbit/s network, how many minutes does the first run take at least?
  answer: { value: '{answer}', unit: min, tolerance: 0.6 }
  why:
    de: 'Der erste Lauf überträgt alles: {size} GB · 8 / {rate} Gbit/s, geteilt durch 60, sind {answer} min.'
    en: 'The first run transfers everything: {size} GB · 8 / {rate} Gbit/s, divided by 60, is {answer} min.'
  errors:
    - value: '{slip}'
      why:
        de: Die Leitung zählt Bit, die Disk Byte. Es fehlt der Faktor 8.
        en: The network is rated in bits and the disk in bytes, so a factor of 8 is missing.

- id: M7-Q18
  type: order
  level: understand
  topics: [failover-order]
  lesson: L8.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#fencing-mit-watchdog-und-lock'
    en: '#fencing-with-a-watchdog-and-a-lock'
  question:
    de: PMX1 läuft weiter, verliert aber alle Netzwerkverbindungen. Auf ihm läuft eine HA-VM. In welcher Reihenfolge geschieht Folgendes?
    en: PMX1 keeps running but loses all its network connections. It hosts an HA VM. In what order do these events happen?
  items:
    - de: PMX1 verliert das Quorum.
      en: PMX1 loses quorum.
      why:
        de: Er erreicht weder PMX2 noch das QDevice und merkt das binnen Sekunden.
        en: It can reach neither PMX2 nor the QDevice, and notices within seconds.
    - de: Der Watchdog startet PMX1 neu.
      en: The watchdog resets PMX1.
      why:
        de: Ohne Quorum setzt PMX1 den Watchdog nicht mehr zurück, und dieser läuft nach gut einer Minute ab.
        en: Without quorum, PMX1 no longer restarts this timer, so it runs out after about a minute.
    - de: Der Lock von PMX1 läuft ab.
      en: The lock of PMX1 expires.
      why:
        de: Das dauert 120 Sekunden und damit absichtlich länger als der Watchdog.
        en: This takes 120 seconds, deliberately longer than the watchdog.
    - de: Die VM wird PMX2 zugeteilt.
      en: The VM is assigned to PMX2.
      why:
        de: Bis zu seinem Ablauf reserviert der Lock die VM für PMX1.
        en: Until it expires, the lock reserves the VM for PMX1.
    - de: Die VM bootet auf PMX2.
      en: The VM boots on PMX2.
      why:
        de: Zu diesem Zeitpunkt ist die alte Kopie sicher beendet.
        en: By this time, the old copy has certainly been stopped.
  why:
    de: Weil der Watchdog vor dem Ablauf des Locks auslöst, läuft die VM nie doppelt.
    en: Because the watchdog fires before the lock expires, the VM never runs twice.

- id: M7-Q19
  revision: 2
  type: single
  level: apply
  lesson: L7.4
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#wenn-ein-node-von-selbst-neu-startet'
    en: '#when-a-node-reboots-by-itself'
  question:
    de: Auf beiden Nodes laufen HA-Ressourcen. Sie starten ohne Vorbereitung den Switch neu, über den alle Corosync-Links und der Weg zum QDevice laufen. Er fehlt fünf Minuten lang. Was geschieht?
    en: Both nodes run HA resources. Without any preparation, you reboot the switch that carries all Corosync links and the way to the QDevice. It is down for five minutes. What happens?
  options:
    - de: Beide Nodes starten neu.
      en: Both nodes reset themselves.
      right: true
      why:
        de: Jedem bleibt nur eine von drei Stimmen. Seit Proxmox VE 9.2 verhindern Sie das, indem Sie HA vorher mit `disarm-ha` aussetzen.
        en: Each is left with one vote out of three. Since Proxmox VE 9.2, you prevent this by pausing HA with `disarm-ha` beforehand.
    - de: Der HA-Master übernimmt alle Gäste.
      en: The HA master takes over all guests.
      why:
        de: Auch der Master verliert das Quorum und startet neu.
        en: The master loses quorum too, and resets itself.
    - de: Nur PMX2 startet neu.
      en: Only PMX2 resets itself.
      why:
        de: PMX1 behielte das Quorum nur, wenn er das QDevice noch erreichte.
        en: PMX1 would keep quorum only if it could still reach the QDevice.
    - de: Alle Gäste laufen weiter.
      en: All guests keep running.
      why:
        de: Gäste überstehen einen Quorumverlust nur auf Nodes ohne HA-Ressourcen.
        en: Guests outlast a loss of quorum only on nodes without HA resources.

- id: M7-Q20
  type: multiple
  level: apply
  lesson: L8.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#was-ein-replikationslauf-kopiert'
    en: '#what-a-replication-run-copies'
  question:
    de: Eine VM wurde zuletzt um 10:00 Uhr repliziert, um 10:04 Uhr fällt ihr Node aus. Was ist auf dem anderen Node vorhanden?
    en: A VM was last replicated at 10:00, and its node fails at 10:04. What is available on the other node?
  options:
    - de: Eine Änderung der VM-Konfiguration von 10:03 Uhr
      en: A change to the VM’s configuration at 10:03
      right: true
      why:
        de: Die Konfiguration liegt in `/etc/pve` und wird sofort verteilt.
        en: The configuration is in `/etc/pve`, which is distributed immediately.
    - de: Ein ZFS-Snapshot der VM von 9:30 Uhr
      en: A ZFS snapshot of the VM from 9:30
      right: true
      why:
        de: Eigene Snapshots des Gasts werden mit der Disk repliziert.
        en: A guest’s own snapshots are replicated along with its disk.
    - de: Eine um 10:02 Uhr in der VM gespeicherte Datei
      en: A file saved inside the VM at 10:02
      why:
        de: Sie entstand nach dem letzten Lauf und liegt nur auf dem ausgefallenen Node.
        en: It was written after the last run and exists only on the failed node.
    - de: Eine zweite Disk der VM mit „Keine Replikation“
      en: A second disk of the VM with “Skip replication”
      why:
        de: Diese Option nimmt die Disk von der Replikation aus.
        en: This option excludes the disk from replication.
    - de: Der Arbeitsspeicher der VM von 10:00 Uhr
      en: The VM’s memory as of 10:00
      why:
        de: Die Replikation überträgt nur Disks und keinen Arbeitsspeicher.
        en: Replication transfers only disks, and never the memory.

- id: M7-Q21
  type: single
  level: apply
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#die-stimmen-mit-pvecm-status-prüfen'
    en: '#check-the-votes-with-pvecm-status'
  question:
    de: Ihr Cluster aus zwei Nodes und einem QDevice bekommt einen dritten Node. Was tun Sie mit dem QDevice?
    en: You are adding a third node to your cluster of two nodes and a QDevice. What do you do with the QDevice?
  options:
    - de: Entfernen und weglassen
      en: Remove it for good
      right: true
      why:
        de: Drei Nodes verkraften allein einen Ausfall, und bei ungerader Zahl rät Proxmox vom QDevice ab.
        en: Three nodes can survive one failure by themselves, and Proxmox advises against a QDevice with an odd number.
    - de: Vorher entfernen und danach neu einrichten
      en: Remove it first and set it up again
      why:
        de: Ein QDevice ist für eine gerade Zahl von Nodes gedacht, und drei Nodes haben selbst drei Stimmen.
        en: A QDevice is meant for an even number of nodes, and three nodes have three votes of their own.
    - de: Behalten, es passt seine Stimmen selbst an
      en: Keep it, as it adjusts its own votes
      why:
        de: Ein QDevice passt sich einem neuen Node nicht an, Sie müssen es also vorher entfernen.
        en: A QDevice does not adapt to a new node, so you have to remove it beforehand.
    - de: Auf den dritten Node verlegen
      en: Move it to the third node
      why:
        de: Dann fielen mit diesem Node gleich mehrere Stimmen aus.
        en: Several votes would then fail together with that node.

- id: M7-Q22
  type: single
  level: understand
  lesson: L8.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#fencing-mit-watchdog-und-lock'
    en: '#fencing-with-a-watchdog-and-a-lock'
  question:
    de: Ein Kunde will HA einsetzen, aber seine Server haben weder Fernwartung (iLO, iDRAC) noch schaltbare Steckdosen. Wie funktioniert dort das Fencing?
    en: A customer wants to use HA, but the servers have neither remote management (iLO, iDRAC) nor switched power outlets. How does fencing work there?
  options:
    - de: Der isolierte Node setzt sich per Watchdog selbst zurück.
      en: The isolated node is rebooted by its own watchdog.
      right: true
      why:
        de: Ohne Quorum läuft der Watchdog des Nodes ab. Zusätzliche Hardware braucht es dafür nicht.
        en: Without quorum, the node’s watchdog runs out. That needs no additional hardware.
    - de: Der HA-Master fährt den Node per SSH herunter.
      en: The HA master shuts the node down over SSH.
      why:
        de: Ein isolierter Node ist gerade nicht über das Netz erreichbar.
        en: An isolated node is precisely one that cannot be reached over the network.
    - de: Das QDevice sperrt dem Node den Zugriff auf die Disks.
      en: The QDevice blocks the node’s access to its disks.
      why:
        de: Das QDevice vergibt nur eine Stimme und steuert keinen Node.
        en: The QDevice only casts a vote and has no control over any node.
    - de: Gar nicht, ein Admin muss den Ausfall bestätigen.
      en: It does not work, so an admin has to step in.
      why:
        de: Das Fencing läuft automatisch und braucht keine zusätzliche Hardware.
        en: Fencing is automatic and needs no additional hardware.

- id: M7-Q23
  type: single
  level: analyse
  topics: [rpo-failed-runs]
  lesson: L7.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#fehlgeschlagene-läufe-lassen-das-replikat-altern'
    en: '#failed-runs-make-the-replica-older'
  question:
    de: Sie haben eine RPO von 15 Minuten zugesagt und replizieren alle fünf Minuten. Welcher Alarm zeigt zuverlässig, dass die Zusage in Gefahr ist?
    en: You have promised an RPO of 15 minutes and replicate every five minutes. Which alert reliably tells you that the promise is at risk?
  options:
    - de: '`LastSync` liegt mehr als 10 Minuten zurück.'
      en: '`LastSync` is more than 10 minutes in the past.'
      right: true
      why:
        de: Das Alter des letzten erfolgreichen Laufs ist genau der drohende Datenverlust. Prüfen Sie es auf beiden Nodes und melden Sie auch einen fehlenden Job.
        en: The age of the last successful run is exactly the data you stand to lose. Check it on both nodes, and alert on a missing job too.
    - de: '`Enabled` steht nicht mehr auf `Yes`.'
      en: '`Enabled` no longer says `Yes`.'
      why:
        de: Ein Job bleibt aktiviert, auch wenn jeder seiner Läufe fehlschlägt.
        en: A job stays enabled even if every one of its runs fails.
    - de: '`Duration` ist länger als 10 Minuten.'
      en: '`Duration` is longer than 10 minutes.'
      why:
        de: Ein Lauf kann nach einer Sekunde fehlschlagen, ohne etwas zu übertragen.
        en: A run can fail after one second without transferring anything.
    - de: '`pvecm status` meldet kein Quorum.'
      en: '`pvecm status` reports a loss of quorum.'
      why:
        de: Die Replikation kann auch in einem Cluster mit Quorum fehlschlagen.
        en: Replication can also fail in a cluster that has quorum.

- id: M7-Q24
  type: single
  level: apply
  lesson: L7.5
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#die-vm-als-ha-ressource-eintragen'
    en: '#add-the-vm-as-an-ha-resource'
  question:
    de: Sie legen auf PMX1 eine weitere VM an und richten ihre Replikation ein. Als PMX1 ausfällt, startet der Shop auf PMX2, die neue VM aber nicht. Warum?
    en: You create another VM on PMX1 and set up its replication. When PMX1 fails, the shop restarts on PMX2, but the new VM does not. Why?
  options:
    - de: Sie ist keine HA-Ressource.
      en: It is not an HA resource.
      right: true
      why:
        de: HA gilt nie für den ganzen Cluster. Sie tragen jeden Gast einzeln ein.
        en: HA never applies to the whole cluster. You add each guest separately.
    - de: Ihr fehlt eine HA-Regel.
      en: It has no HA rule.
      why:
        de: Eine Regel legt nur den bevorzugten Node fest. HA startet einen Gast auch ohne sie.
        en: A rule only sets the preferred node. HA restarts a guest without one too.
    - de: PMX2 hat kein Quorum.
      en: PMX2 has no quorum.
      why:
        de: Ohne Quorum hätte PMX2 auch den Shop nicht starten können.
        en: Without quorum, PMX2 could not have started the shop either.
    - de: PMX1 war nicht im Wartungsmodus.
      en: PMX1 was not in maintenance mode.
      why:
        de: Der Wartungsmodus ist für geplante Arbeiten da. Ein Failover braucht ihn nicht.
        en: Maintenance mode is for planned work. A failover does not need it.

- id: M7-Q25
  type: single
  level: apply
  lesson: L7.5
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#wartungsmodus-für-geplante-arbeiten'
    en: '#use-maintenance-mode-for-planned-work'
  question:
    de: Auf PMX1 laufen der Shop als HA-Ressource und eine Test-VM ohne HA. Sie schalten den Wartungsmodus für PMX1 ein. Was wird migriert?
    en: PMX1 runs the shop as an HA resource, and a test VM without HA. You put PMX1 into maintenance mode. What is migrated?
  options:
    - de: Nur der Shop
      en: Only the shop
      right: true
      why:
        de: Der Wartungsmodus verschiebt nur HA-Ressourcen. Die Test-VM migrieren Sie selbst.
        en: Maintenance mode moves only HA resources. You migrate the test VM yourself.
    - de: Beide VMs
      en: Both VMs
      why:
        de: Gäste ohne HA bleiben auf dem Node, bis Sie sie selbst migrieren.
        en: Guests without HA stay on the node until you migrate them yourself.
    - de: Nur die Test-VM
      en: Only the test VM
      why:
        de: Es ist umgekehrt, denn der Wartungsmodus ist eine Funktion von HA.
        en: It is the other way round, because maintenance mode is a feature of HA.
    - de: Nichts, bis Sie PMX1 ausschalten
      en: Nothing, until you power off PMX1
      why:
        de: Die Migration beginnt gleich nach dem Befehl, solange PMX1 noch läuft.
        en: The migration begins right after the command, while PMX1 is still running.

- id: M7-Q26
  type: single
  level: apply
  lesson: L7.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#jeder-node-muss-alles-tragen-können'
    en: '#either-node-must-be-able-to-run-everything'
  question:
    de: Ihre Gäste brauchen zusammen 100 GiB RAM und sind gleichmäßig auf zwei Nodes verteilt. Alle sollen den Ausfall eines beliebigen Nodes überstehen. Welche Ausstattung ist die kleinste, die genügt?
    en: Your guests need 100 GiB of RAM in total, and are spread evenly over two nodes. All of them must survive the failure of either node. What is the smallest configuration that will do?
  options:
    - de: 128 GiB in jedem Node
      en: 128 GiB in each node
      right: true
      why:
        de: Nach einem Ausfall trägt ein Node alle Gäste, also die vollen 100 GiB. Der Rest bleibt für Proxmox VE und ZFS.
        en: After a failure, one node carries all the guests, and so the full 100 GiB. The rest is for Proxmox VE and ZFS.
    - de: 64 GiB in jedem Node
      en: 64 GiB in each node
      why:
        de: Das genügt im Normalbetrieb, lässt aber keinen Platz für die Gäste des anderen Nodes.
        en: That is enough in normal operation, but leaves no room for the other node’s guests.
    - de: 128 GiB im einen, 64 GiB im anderen
      en: 128 GiB in one, 64 GiB in the other
      why:
        de: Fällt der größere Node aus, passen nicht alle Gäste auf den kleineren.
        en: If the larger node fails, the smaller one cannot hold all the guests.
    - de: 256 GiB in jedem Node
      en: 256 GiB in each node
      why:
        de: Das ist mehr als nötig, denn jeder Gast läuft immer nur auf einem Node.
        en: That is more than you need, because each guest runs on only one node at a time.

- id: M7-Q27
  type: single
  level: understand
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#den-cluster-mit-zwei-corosync-links-erstellen'
    en: '#create-the-cluster-with-two-corosync-links'
  question:
    de: Jeder Node hat zwei Netzwerkports für Corosync. Wie nutzen Sie sie, damit ein Kabel ausfallen darf?
    en: Each node has two network ports for Corosync. How do you use them so that one cable may fail?
  options:
    - de: Als zwei Links in je einem eigenen Netz
      en: As two links, each in its own network
      right: true
      why:
        de: Corosync bemerkt den Fehler dann selbst und wechselt zum anderen Link.
        en: Corosync then notices the fault itself, and switches to the other link.
    - de: Als einen Link auf einem Bond aus beiden Ports
      en: As one link, on a bond of both ports
      why:
        de: Ein Bond bemerkt einen Fehler unter Umständen erst, wenn der Watchdog schon abgelaufen ist.
        en: A bond can take longer to notice a fault than the watchdog waits.
    - de: Einen für den anderen Node, einen für das QDevice
      en: One for the other node, one for the QDevice
      why:
        de: Die Nodes hätten dann nur einen Link. Das QDevice erreichen sie ohnehin über das LAN.
        en: The nodes would have only one link. They reach the QDevice over the LAN anyway.
    - de: Einen im Betrieb, einen zum Umstecken
      en: One in use, one to plug in if needed
      why:
        de: Ein Node ohne Quorum startet nach etwa einer Minute neu, lange bevor Sie dort sind.
        en: A node without quorum resets itself after about a minute, long before you arrive.

- id: M7-Q28
  type: single
  level: analyse
  lesson: L7.5
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#benachrichtigungen-einrichten'
    en: '#set-up-alerts'
  question:
    de: Sie haben Ihren Mailserver als SMTP-Ziel eingetragen, und die Testnachricht kam an. Später schlägt ein Replikationslauf fehl, doch bei diesem Server geht nichts ein. Was haben Sie vergessen?
    en: You have added your mail server as an SMTP target, and its test message arrived. Later, a replication run fails, but nothing reaches that server. What did you forget?
  options:
    - de: Das Ziel im Matcher anzuhaken
      en: To tick the target in the matcher
      right: true
      why:
        de: Der `default-matcher` bestimmt, wohin die Meldungen gehen. Eine Testnachricht geht direkt an das Ziel.
        en: The `default-matcher` decides where messages go. A test message goes to the target directly.
    - de: Den Gast als HA-Ressource einzutragen
      en: To add the guest as an HA resource
      why:
        de: Proxmox VE meldet einen fehlgeschlagenen Lauf auch für Gäste ohne HA.
        en: Proxmox VE reports a failed run for guests without HA too.
    - de: Das Ziel auch auf dem anderen Node einzutragen
      en: To add the target on the other node too
      why:
        de: Was Sie unter „Rechenzentrum“ einrichten, gilt für alle Nodes.
        en: What you set up under “Datacenter” applies to all nodes.
    - de: Nichts, solche Fehler meldet niemand
      en: Nothing, such failures send no message
      why:
        de: Ein fehlgeschlagener Lauf wird gemeldet. Ohne Meldung bleibt dagegen der Ausfall des QDevice.
        en: A failed run does send a notification. It is the QDevice that fails without one.

- id: M7-Q29
  type: single
  level: apply
  lesson: L7.6
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#das-lan-braucht-einen-bond'
    en: '#the-lan-needs-a-bond'
  question:
    de: Der Shop läuft mit HA auf PMX1, und Corosync hat zwei eigene Links. Jemand zieht das einzige LAN-Kabel von PMX1. Was geschieht mit dem Shop?
    en: The shop runs on PMX1 under HA, and Corosync has two links of its own. Someone pulls the only LAN cable of PMX1. What happens to the shop?
  options:
    - de: Er läuft auf PMX1 weiter, ist aber unerreichbar
      en: It keeps running on PMX1, out of reach
      right: true
      why:
        de: HA überwacht das LAN nicht. Nur ein Bond aus zwei Ports hält den Shop erreichbar.
        en: HA does not watch the LAN. Only a bond of two ports keeps the shop within reach.
    - de: Er startet nach wenigen Minuten auf PMX2 neu
      en: It restarts on PMX2 after a few minutes
      why:
        de: Die Nodes hören einander über ihre Links weiterhin, also sieht HA keinen Ausfall.
        en: The nodes still hear each other over their links, so HA sees no failure.
    - de: Er zieht per Live-Migration auf PMX2 um
      en: It is live-migrated to PMX2
      why:
        de: HA bemerkt das fehlende LAN-Kabel nicht und hat deshalb keinen Anlass für einen Umzug.
        en: HA does not notice the missing LAN cable, so it has no reason to move the shop.
    - de: Er bedient seine Kunden über die Corosync-Links weiter
      en: It serves its customers over the Corosync links
      why:
        de: Die Links verbinden nur die beiden Nodes, Kunden erreichen sie nicht.
        en: The links join only the two nodes, and customers cannot reach them.
