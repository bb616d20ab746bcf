- id: M8-Q1
  type: order
  lesson: L8.2
  slide: 12
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#zwei-pools-ein-name'
    en: '#two-pools-one-name'
  question:
    de: Ordnen Sie den Aufbau.
    en: Order the set-up.
  items:
    - de: '`pvecm create`'
      en: '`pvecm create`'
      why:
        de: Ohne Cluster gibt es nichts, dem man beitreten könnte.
        en: Without a cluster there is nothing to join.
    - de: '`pvecm add`'
      en: '`pvecm add`'
      why:
        de: Der zweite Node tritt bei, solange er noch leer ist.
        en: The second node joins while it is still empty.
    - de: '`pvecm qdevice setup`'
      en: '`pvecm qdevice setup`'
      why:
        de: Die dritte Stimme kommt, sobald beide Nodes da sind.
        en: The third vote comes as soon as both nodes are there.
    - de: '`zpool create` auf beiden Nodes'
      en: '`zpool create` on both nodes'
      why:
        de: Beide Seiten brauchen einen Pool, und zwar unter demselben Namen.
        en: Both sides need a pool, under the same name.
    - de: '`pvesm add zfspool`'
      en: '`pvesm add zfspool`'
      why:
        de: Die Storage-ID gilt im ganzen Cluster und verweist auf den Pool.
        en: The storage ID is valid in the whole cluster and refers to the pool.
    - de: '`qm create` / `pct create`'
      en: '`qm create` / `pct create`'
      why:
        de: Gäste legen ihre Disks auf das Storage, also muss es vorher da sein.
        en: Guests put their disks on the storage, so it has to be there first.
    - de: '`pvesr create-local-job`'
      en: '`pvesr create-local-job`'
      why:
        de: Repliziert werden Gäste, die es schon gibt.
        en: What is replicated are guests that exist.
    - de: '`ha-manager add`'
      en: '`ha-manager add`'
      why:
        de: Erst wenn die Daten auf beiden Seiten liegen, darf HA neu starten.
        en: HA may restart only when the data is on both sides.
  why:
    de: 'HA zuletzt: erst müssen die Daten auf beiden Seiten liegen.'
    en: 'HA last: data must exist on both sides first.'

- id: M8-Q2
  type: single
  lesson: L8.1
  slide: 12
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#was-die-schritte-tun'
    en: '#what-the-steps-do'
  question:
    de: Wo führen Sie `pvecm add 192.0.2.11` aus?
    en: Where do you run `pvecm add 192.0.2.11`?
  options:
    - right: true
      de: auf PMX2, dem beitretenden Node
      en: on PMX2, the joining node
      why:
        de: Argument ist ein vorhandenes Mitglied.
        en: The argument is an existing member.
    - de: auf PMX1
      en: on PMX1
      why:
        de: PMX1 ist bereits Mitglied.
        en: PMX1 is already a member.
    - de: auf `zeuge`
      en: on `zeuge`
      why:
        de: Das QDevice tritt nicht bei.
        en: The QDevice does not join.
    - de: auf einem beliebigen PC
      en: on any PC
      why:
        de: Der Befehl gehört zu Proxmox VE und läuft nur auf einem Node.
        en: The command belongs to Proxmox VE and runs only on a node.

- id: M8-Q3
  type: single
  lesson: L8.1
  slide: 12
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#was-die-schritte-tun'
    en: '#what-the-steps-do'
  question:
    de: Warum darf PMX2 vor dem Beitritt keine Gäste haben?
    en: Why must PMX2 hold no guests before joining?
  options:
    - right: true
      de: VMIDs könnten kollidieren, `/etc/pve` wird überschrieben
      en: VMIDs could clash, `/etc/pve` gets overwritten
      why:
        de: 'Ausweg: vzdump und Rücksicherung unter neuer ID.'
        en: 'Way out: vzdump and restore under a new ID.'
    - de: die Disks würden gelöscht
      en: the disks would be erased
      why:
        de: Disks bleiben, Konfiguration nicht.
        en: Disks stay, config does not.
    - de: wegen der Lizenz
      en: for licensing
      why:
        de: Der Beitritt verlangt kein Abonnement.
        en: Joining needs no subscription.
    - de: weil Corosync RAM braucht
      en: because corosync needs RAM
      why:
        de: Corosync braucht wenig Speicher, mit Gästen hat das nichts zu tun.
        en: Corosync needs little memory; guests do not matter to it.

- id: M8-Q4
  type: read-output
  lesson: L8.2
  slide: 12
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#umziehen-während-sie-läuft'
    en: '#moving-while-it-runs'
  question:
    de: Wie lösen Sie das?
    en: How do you fix this?
  output: |2-
    root@PMX1:~# qm migrate 100 PMX2 --online
    can't live migrate attached local disks without with-local-disks option
  options:
    - right: true
      de: '`--with-local-disks` ergänzen'
      en: add `--with-local-disks`
      why:
        de: Bei Replikation reist nur das Delta.
        en: With replication only the delta travels.
    - de: VM ausschalten
      en: power off the VM
      why:
        de: Ausgeschaltet ginge es auch, aber der Dienst wäre weg. Live geht es genauso.
        en: That works too, but the service would be gone. It works live just as well.
    - de: Replikation löschen
      en: delete replication
      why:
        de: Sie beschleunigt gerade.
        en: It is what makes it fast.
    - de: Shared Storage kaufen
      en: buy shared storage
      why:
        de: Lokale Disks reisen mit; geteilter Speicher spart nur die Übertragung.
        en: Local disks travel along; shared storage only saves the transfer.

- id: M8-Q5
  type: read-output
  lesson: L8.3
  slide: 12
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#der-stecker'
    en: '#the-plug'
  question:
    de: Läuft `vm:100` jetzt irgendwo sicher?
    en: Is `vm:100` certainly running somewhere now?
  output: |2-
    node 'PMX1': state changed from 'online' => 'unknown'
    service 'vm:100': state changed from 'started' to 'fence'
    node 'PMX1': state changed from 'unknown' => 'fence'
  options:
    - right: true
      de: nein, das Fencing ist noch nicht bestätigt
      en: no, fencing is not yet acknowledged
      why:
        de: 'Erst „fencing: acknowledged“ erlaubt recovery.'
        en: 'Only “fencing: acknowledged” permits recovery.'
    - de: ja, auf PMX2
      en: yes, on PMX2
      why:
        de: Der Start folgt erst nach recovery.
        en: Start follows recovery.
    - de: ja, auf PMX1
      en: yes, on PMX1
      why:
        de: Unbekannt – genau deshalb wird gewartet.
        en: Unknown – hence the wait.
    - de: ja, auf beiden
      en: yes, on both
      why:
        de: Das verhindert Fencing.
        en: Fencing prevents that.

- id: M8-Q6
  type: numeric
  lesson: L8.3
  slide: 12
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#messen'
    en: '#measuring'
  question:
    de: Letzte Heartbeat-Zeile vor dem Ausfall 1200, erste danach 1366 (Zeilen tragen Sekunden). Ausfallzeit?
    en: Last heartbeat before the failure 1200, first after 1366 (lines carry seconds). Downtime?
  answer: { value: 166, unit: s, tolerance: 1 }
  why:
    de: '1366 − 1200 = 166: Die Zeilen tragen Sekunden.'
    en: '1366 − 1200 = 166: the lines carry seconds.'

- id: M8-Q7
  type: numeric
  lesson: L8.3
  slide: 12
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#messen'
    en: '#measuring'
  question:
    de: Auf PMX2 endet die alte Heartbeat-Datei bei 1043, PMX1 fiel bei 1200 aus. Datendelta?
    en: On PMX2 the old heartbeat file ends at 1043, PMX1 failed at 1200. Data delta?
  answer: { value: 157, unit: s, tolerance: 1 }
  why:
    de: '1200 − 1043 = 157 s: Die letzte erfolgreiche Replikation begann bei 1043.'
    en: '1200 − 1043 = 157 s: the last successful replication began at 1043.'
  errors:
    - value: 323
      why:
        de: Gezählt bis zum Wiederanlauf bei 1366. Verloren ist nur, was bis zum Ausfall geschrieben wurde.
        en: Counted up to the restart at 1366. Lost is only what was written until the failure.

- id: M8-Q8
  type: single
  lesson: L8.3
  slide: 12
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#die-luft-anhalten'
    en: '#holding-ones-breath'
  question:
    de: Wie verhindern Sie automatisches Failback von `vm:100`?
    en: How do you prevent automatic failback of `vm:100`?
  options:
    - right: true
      de: '`ha-manager set vm:100 --failback 0`'
      en: '`ha-manager set vm:100 --failback 0`'
      why:
        de: Ressourcenoption seit PVE 9.
        en: Resource option since PVE 9.
    - de: '`ha-manager groupset … --nofailback 1`'
      en: '`ha-manager groupset … --nofailback 1`'
      why:
        de: Gruppen sind seit 9.0 migriert.
        en: Groups were migrated in 9.0.
    - de: '`pvecm expected 1`'
      en: '`pvecm expected 1`'
      why:
        de: Der Befehl setzt die erwarteten Stimmen; mit dem Rückzug von Gästen hat er nichts zu tun.
        en: The command sets the expected votes; it has nothing to do with guests moving back.
    - de: '`qm set 100 --onboot 0`'
      en: '`qm set 100 --onboot 0`'
      why:
        de: Betrifft nur den Nodestart.
        en: Concerns node boot only.

- id: M8-Q9
  type: single
  lesson: L10.1
  slide: 12
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#fünf-tatsachen'
    en: '#five-facts'
  question:
    de: Was passt am Screenshot nicht zum Thema Dual Node?
    en: What in the screenshot does not fit the dual node topic?
  options:
    - right: true
      de: drei Nodes mit `cephfs` und `vm_nvme`
      en: three nodes with `cephfs` and `vm_nvme`
      why:
        de: Es ist ein Ceph-Laborcluster.
        en: It is a Ceph lab cluster.
    - de: der Clustername
      en: the cluster name
      why:
        de: '`pve-cluster` ist möglich.'
        en: '`pve-cluster` is possible.'
    - de: 'Quorate: Yes'
      en: 'Quorate: Yes'
      why:
        de: Auch im Dual Node mit QDevice.
        en: Also in a dual node with QDevice.
    - de: VM und Container zugleich
      en: VM and container together
      why:
        de: Beides ist normal.
        en: Both is normal.

- id: M8-Q10
  type: single
  lesson: L10.1
  slide: 12
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#was-der-haken-sagt'
    en: '#what-the-check-says'
  question:
    de: '„Quorate: Yes“ mit grünem Haken sagt …'
    en: '“Quorate: Yes” with a green check says …'
  options:
    - right: true
      de: 'nur: dieser Node gehört zur Mehrheit'
      en: 'only: this node belongs to the majority'
      why:
        de: Speicher, Replikation und Gäste separat prüfen.
        en: Check storage, replication and guests separately.
    - de: Ceph ist gesund
      en: Ceph is healthy
      why:
        de: Dafür `ceph -s`.
        en: Use `ceph -s`.
    - de: alle Nodes sind online
      en: all nodes are online
      why:
        de: 2 von 3 genügen.
        en: 2 of 3 suffice.
    - de: HA ist aktiv
      en: HA is active
      why:
        de: Dafür `ha-manager status`.
        en: Use `ha-manager status`.

- id: M8-Q11
  type: numeric
  lesson: L8.1
  slide: 12
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#die-dritte-stimme'
    en: '#the-third-vote'
  question:
    de: Der Cluster aus zwei Nodes hat ein QDevice. Wie viele Stimmen braucht er mindestens?
    en: The cluster of two nodes has a QDevice. How many votes does it need at least?
  answer: { value: 2, tolerance: 0 }
  why:
    de: ⌊3/2⌋ + 1 = 2. Von drei Stimmen darf eine fehlen.
    en: ⌊3/2⌋ + 1 = 2. One vote of three may be missing.
  errors:
    - value: 3
      why:
        de: Drei Stimmen werden erwartet; für die Mehrheit genügen zwei.
        en: Three votes are expected; two are enough for the majority.

- id: M8-Q4
  revision: 2
  type: read-output
  level: apply
  template: migration-refused
  lesson: L8.2
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#mit-einer-live-migration-testen'
    en: '#test-it-with-a-live-migration'
  question:
    de: Sie wollen VM {id} ohne Unterbrechung auf PMX2 verschieben und erhalten diese Ausgabe. Was tun Sie?
    en: You want to move VM {id} to PMX2 without interrupting it, and you get this output. What do you do?
  output: '{output}'
  options:
    - de: Sie ergänzen `--with-local-disks`.
      en: Add the option `--with-local-disks`.
      right: true
      why:
        de: Die Disk liegt auf lokalem Storage, und ihr Umzug muss ausdrücklich erlaubt werden.
        en: The disk is on local storage, and you have to allow its transfer explicitly.
    - de: Sie ergänzen `--with-conntrack-state`.
      en: Add the option `--with-conntrack-state`.
      why:
        de: Die erste Zeile ist nur ein Hinweis. Abgebrochen wird wegen der Disk.
        en: The first line is only a notice. The migration aborts because of the disk.
    - de: Sie markieren `vmdata` als `shared`.
      en: Mark `vmdata` as shared storage.
      why:
        de: Die Disk liegt dadurch nicht auf PMX2, denn jeder Node hat seinen eigenen Pool.
        en: That does not put the disk on PMX2, because each node has its own pool.
    - de: Sie lassen `--online` weg.
      en: Leave out `--online`.
      why:
        de: Ohne diese Option lässt sich eine laufende VM gar nicht migrieren.
        en: Without this option, a running VM cannot be migrated at all.

- id: M8-Q9
  revision: 2
  type: single
  level: analyse
  lesson: L10.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#osds-speichern-die-daten-monitore-führen-buch'
    en: '#osds-store-the-data-monitors-keep-track'
  question:
    de: Ein Screenshot zeigt PMX1, PMX2 und PMX3, jeweils mit den Storages `cephfs` und `vm_nvme`. Laut Dokumentation soll es ein Cluster aus zwei Nodes mit QDevice und ZFS sein. Was folgern Sie?
    en: A screenshot shows PMX1, PMX2 and PMX3, each with the storages `cephfs` and `vm_nvme`. The documentation calls it a two-node ZFS cluster with a QDevice. What do you conclude?
  options:
    - de: Das Bild zeigt einen anderen Cluster, mit Ceph.
      en: It shows a different cluster that uses Ceph.
      right: true
      why:
        de: Drei Nodes im Baum und ein CephFS passen nicht zu zwei Nodes mit lokalem ZFS.
        en: Three nodes in the tree and a CephFS do not fit two nodes with local ZFS.
    - de: Das Bild passt, denn PMX3 ist das QDevice.
      en: It fits, because PMX3 is the QDevice.
      why:
        de: Ein QDevice ist kein Node, erscheint nicht im Baum und hat keine Storages.
        en: A QDevice is not a node, does not appear in the tree and has no storages.
    - de: Das Bild passt, denn `cephfs` enthält die Replikate.
      en: It fits, because `cephfs` holds the replicas.
      why:
        de: Replikate liegen im lokalen ZFS-Pool des Ziel-Nodes.
        en: Replicas are stored in the target node’s local ZFS pool.
    - de: Das Bild zeigt sechs voneinander getrennte Storages.
      en: It shows six storages that are all separate.
      why:
        de: Der Baum führt auch einen gemeinsamen Storage einmal je Node auf.
        en: The tree lists even a shared storage once for every node.

- id: M8-Q15
  type: multiple
  level: remember
  lesson: L8.1
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-qdevice-installieren'
    en: '#install-the-qdevice'
  question:
    de: Sie wollen gleich `pvecm qdevice setup` ausführen. Was muss vorher installiert sein?
    en: You are about to run `pvecm qdevice setup`. What has to be installed first?
  options:
    - de: '`corosync-qnetd` auf dem externen Host'
      en: '`corosync-qnetd` on the external host'
      right: true
      why:
        de: Dieser Dienst entscheidet, welche Partition die Stimme bekommt.
        en: This daemon decides which partition gets the vote.
    - de: '`corosync-qdevice` auf jedem Node'
      en: '`corosync-qdevice` on every node'
      right: true
      why:
        de: Jeder Node muss die Stimme selbst anfragen können.
        en: Every node has to be able to request the vote itself.
    - de: Proxmox VE auf dem externen Host
      en: Proxmox VE on the external host
      why:
        de: Der Host wird kein Node, ein einfaches Debian genügt.
        en: The host does not become a node, so plain Debian is enough.
    - de: ZFS auf dem externen Host
      en: ZFS on the external host
      why:
        de: Das QDevice speichert keine Daten von Gästen.
        en: The QDevice does not store any guest data.

- id: M8-Q17
  type: multiple
  level: apply
  lesson: L8.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#bevor-der-ausgefallene-node-zurückkehrt'
    en: '#before-the-failed-node-returns'
  question:
    de: Nach einem Failover wollen Sie die nicht replizierten Daten von PMX1 retten. Eine HA-Regel bevorzugt PMX1. Was tun Sie, bevor Sie PMX1 einschalten?
    en: After a failover, you want to rescue the unreplicated data from PMX1. An HA rule prefers PMX1. What do you do before you power PMX1 on?
  options:
    - de: Sie deaktivieren den Replikationsjob.
      en: Disable the replication job.
      right: true
      why:
        de: Sonst überschreibt der erste Lauf von PMX2 die alte Disk auf PMX1.
        en: Otherwise the first run from PMX2 overwrites the old disk on PMX1.
    - de: Sie schalten den Failback der VM ab.
      en: Turn off failback for the VM.
      right: true
      why:
        de: Sonst migriert HA die VM zurück und überschreibt dabei die alte Disk.
        en: Otherwise HA migrates the VM back and overwrites the old disk in the process.
    - de: Sie legen auf PMX2 einen Snapshot an.
      en: Take a snapshot on PMX2.
      why:
        de: Die gesuchten Daten liegen nur auf PMX1 und wären darin nicht enthalten.
        en: The data you want exists only on PMX1, so the snapshot would not contain it.
    - de: Sie senken die nötigen Stimmen auf eine.
      en: Lower the required votes to one.
      why:
        de: PMX2 hat mit dem QDevice Quorum, und Stimmen schützen keine Disk.
        en: PMX2 has quorum with the QDevice, and votes do not protect a disk.
