title: Nach einem Failover
intro: PMX1 ist ausgefallen, und HA hat VM 100 aus ihrem Replikat auf PMX2 gestartet. Was die VM zuletzt geschrieben hat, liegt nur auf PMX1.
steps:
  protect:
    title: Das Original schützen
    task: Deaktivieren Sie auf PMX2 den Replikationsjob 100-0. Setzen Sie den angeforderten Status der HA-Ressource `vm:100` auf `ignored`, damit HA sie nicht zurückholen kann.
    warnings:
      off: PMX1 muss ausgeschaltet bleiben, bis seine Daten geschützt sind. Setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX2: `pvesr disable 100-0`, dann `ha-manager set vm:100 --state ignored`"
    done: Die VM läuft weiter, und nichts schreibt mehr auf ihre ursprüngliche Disk.
  cause:
    title: Die Ursache finden
    task: Schalten Sie PMX1 ein. Sobald er Quorum hat, lesen Sie mit `journalctl -b -1 -n 50 --no-pager` das Ende seines vorigen Logs.
    warnings:
      paused: Der Job muss deaktiviert bleiben, sonst überschreibt er das Original. Setzen Sie den Schritt zurück.
    hints:
      - "Schalten Sie PMX1 ein und warten Sie. Dann auf PMX1: `journalctl -b -1 -n 50 --no-pager`"
    questions:
      cause:
        question: Worauf deutet das Ende des Logs hin?
        options:
          fenced: Auf Fencing nach dem Verlust des Quorums
          power: Auf einen Ausfall von Strom oder Hardware
          shutdown: Auf geordnetes Herunterfahren
        why: Das Log endet ohne Vorwarnung. Vor einem Fencing stünde dort das verlorene Quorum, beim Herunterfahren das Stoppen der Dienste.
  rescue:
    title: Das Original aufbewahren
    task: Benennen Sie auf PMX1 `tank/vm-100-disk-0` mit `zfs rename` in `tank/old-vm-100-disk-0` um.
    warnings:
      paused: Der Job muss deaktiviert bleiben, sonst überschreibt er das Original. Setzen Sie den Schritt zurück.
      live: Die VM läuft auf der Disk von PMX2, die ihren Namen behalten muss. Setzen Sie den Schritt zurück.
    hints:
      - Arbeiten Sie auf PMX1. Auf der gleichnamigen Disk von PMX2 läuft die VM.
      - "Auf PMX1: `zfs rename tank/vm-100-disk-0 tank/old-vm-100-disk-0`"
    done: Die Replikation ignoriert diesen Namen. Sie können die fehlenden Daten also jederzeit kopieren.
  resume:
    title: Die Replikation fortsetzen
    task: Aktivieren und starten Sie auf PMX2 den Job 100-0.
    hints:
      - "Auf PMX2: `pvesr enable 100-0`, dann `pvesr schedule-now 100-0`"
    done: PMX1 hat wieder ein aktuelles Replikat. Eine umbenannte Disk lässt die Replikation in Ruhe.
  home:
    title: Die VM zurückholen
    task: Migrieren Sie VM 100 im laufenden Betrieb auf PMX1. Setzen Sie dann den angeforderten Status von `vm:100` auf `started`.
    hints:
      - "Auf PMX2: `qm migrate 100 PMX1 --online --with-local-disks`, dann `ha-manager set vm:100 --state started`"
    done: Die VM läuft wieder auf PMX1, und HA verwaltet sie.
names:
  failed:
    label: Ausgefallener Node
    hint: Dort lief der Gast laut Task-Log zuvor
  replica:
    label: Node, der den Gast übernommen hat
    hint: Dort lief der Gast nach dem Failover
  guest:
    label: Gast-ID
    hint: Die Zahl vor seinem Namen im Ressourcenbaum
  job:
    label: Replikationsjob
    hint: Die Spalte JobID, ein Job nach dem anderen
  anyJob:
    label: Zu deaktivierender Job
    hint: Die Spalte JobID, ein Job nach dem anderen
  resource:
    label: HA-Ressource
    hint: Mit „vm:“ oder „ct:“ wie in der HA-Liste, immer nur eine
  rescued:
    label: Alte Disk
    hint: In der Liste der Teil hinter „old-“
  dataset:
    label: Dataset des Storage
    hint: Der Teil des Disk-Namens in zfs list vor dem letzten Schrägstrich
  disk:
    label: Disk des Gasts
    hint: Der Teil nach dem letzten Schrägstrich oder Doppelpunkt, ohne „old-“
  cloudinit:
    label: Storage des Cloud-Init-Laufwerks
    hint: Unter „Hardware“ der VM, vor dem Doppelpunkt
  drive:
    label: Auszuhängende Disk
    hint: Vor dem ersten Doppelpunkt ihrer Zeile
  slot:
    label: Nummer der unbenutzten Disk
    hint: Hinter `unused`, in der Zeile mit dem Namen der fehlenden Disk
  part:
    label: Nummer der Partition
    hint: In der Liste hinter dem letzten „p“
  spare:
    label: ID der Hilfs-VM
variants:
  trio-one-replica: { label: '3 Nodes, wenn HA den ohne Replikat gewählt hat' }
  after-failover: { label: Ein zweites Failover }
  failback-rule: { label: 'Eine HA-Regel mit Failback' }
  failback-group: { label: 'Eine HA-Gruppe mit Failback und ein abgeschnittener Node' }
  fenced: { label: 'Ein nach Fencing eben zurückgekehrter Node' }
  overwritten: { label: 'Ein schon überschriebenes Original' }
  failed-back: { label: 'Ein von HA schon zurückgeholter Gast' }
  two-guests: { label: 'Mehrere Gäste und Disks' }
  ceph: { label: 'Ein Gast auf Ceph' }
  gone: { label: 'Ein endgültig verlorener Node' }
  stopped: { label: Ein gestoppter Gast }
  pair: { label: '2 Nodes mit erzwungenem Quorum' }
  overridden: { label: Erzwungenes Quorum bei ausgefallenem QDevice }
  no-ha: { label: 'von Hand verschobener Gast' }
  cloud-init: { label: 'VM mit Cloud-Init' }
  cloud-init-returned: { label: 'Cloud-Init nach selbstständiger Rückkehr des Nodes' }
  cloud-init-on-directory: { label: 'Cloud-Init auf Verzeichnis-Storage' }
  unused-disk: { label: 'unbenutzte Disk' }
  detached-disk: { label: 'ausgehängte Disk ohne Replikat' }
  skipped-disk: { label: 'gestoppter Gast mit nicht replizierter Disk' }
  short: { label: 'Daten, die nicht gebraucht werden' }
  short-protected: { label: 'Geschützte Daten, die doch nicht gebraucht werden' }
  windows-rescue: { label: Klon und Aufräumen bei einer Windows-VM }
  linux-rescue: { label: Klon und Aufräumen bei einer Linux-VM }
  container-rescue: { label: Aufräumen bei einem Container }
  half-renamed: { label: Eine schon begonnene Datenrettung }
  protected-guest: { label: Geschützter Gast mit unbenutzter Disk }
  next-day: { label: 'Schon umbenannte und neu replizierte Disks' }
  earlier-rescue: { label: Alte Disks von einem früheren Failover }
