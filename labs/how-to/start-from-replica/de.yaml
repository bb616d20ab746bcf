title: Einen Gast aus seinem Replikat starten
intro: PMX1 hat keinen Strom mehr und kommt heute nicht zurück. Seine VM 100 wurde auf PMX2 repliziert, wird aber nicht von HA verwaltet.
steps:
  check:
    title: Das Replikat prüfen
    task: Prüfen Sie auf PMX2, dass der Cluster Quorum hat und HA die VM nicht verwaltet. Suchen Sie dann mit `zfs list -t snapshot` den Snapshot des Replikats.
    hints:
      - "Auf PMX2: `pvecm status`, `ha-manager config`, dann `zfs list -t snapshot -o name,creation`"
    questions:
      state:
        question: Mit welchem Datenstand wird die VM starten?
        options:
          failure: Mit dem Stand beim Ausfall
          snapshot: Mit dem Stand der letzten Replikation
          backup: Mit dem Stand des letzten Backups
        why: Alles, was nach dem Snapshot geschrieben wurde, liegt nur auf PMX1.
  move:
    title: Die Konfiguration verschieben
    task: Verschieben Sie auf PMX2 die Datei `100.conf` von `/etc/pve/nodes/PMX1/qemu-server/` nach `/etc/pve/nodes/PMX2/qemu-server/`.
    warnings:
      off: PMX1 muss ausgeschaltet bleiben, sonst könnte die VM doppelt laufen. Setzen Sie den Schritt zurück.
    hints:
      - Verwenden Sie `mv`. Die Konfiguration eines Gasts darf nur einmal existieren, deshalb scheitert `cp`.
      - "Auf PMX2: `mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/`"
    done: Die VM gehört jetzt zu PMX2.
  start:
    title: Replikation anhalten und starten
    task: Deaktivieren Sie jeden Replikationsjob der VM, hier nur 100-0, damit keiner die neueren Daten auf PMX1 überschreibt, wenn dieser Node zurückkehrt. Starten Sie dann VM 100.
    warnings:
      off: PMX1 muss ausgeschaltet bleiben, sonst könnte die VM doppelt laufen. Setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX2: `pvesr disable 100-0`, `qm start 100`, dann `qm status 100`"
    done: Die VM läuft von ihrem Replikat. Aktivieren Sie den Job wieder, sobald PMX1 zurück ist und Sie dort alles Nötige gerettet haben.
names:
  failed:
    label: Ausgefallener Node
    hint: Im Ressourcenbaum rot markiert
  replica:
    label: Node mit dem Replikat
    hint: Das Ziel unter Rechenzentrum → Replizierung
  guest:
    label: Gast-ID
    hint: Die Zahl vor seinem Namen im Ressourcenbaum
  job:
    label: Replikationsjob
    hint: JobID in der Liste der Jobs, eine nach der anderen
  spare:
    label: Entbehrliche Disk
    hint: Vor dem ersten Doppelpunkt in der Konfiguration des Gasts. Nie die System-Disk, meist scsi0
  unused:
    label: Nummer der unbenutzten Disk
    hint: Die Zahl nach `unused` in der Zeile, die die abgehängte Disk nennt
variants:
  node-came-back: { label: 'Ein Node, der inzwischen zurück ist' }
  node-came-back-cut-off: { label: 'Ein Node, der ohne Netzwerk wieder gestartet ist' }
  node-runs: { label: 'Ein Node, der noch läuft' }
  with-ha: { label: 'Ein Gast mit HA' }
  skipped-disk: { label: 'Eine Disk ohne Replikat' }
  container-on-directory: { label: 'Container auf Verzeichnis-Storage' }
  stale-replica: { label: 'Disk, die nicht mehr repliziert wird' }
  ceph: { label: 'Ein Gast auf Ceph' }
  held-by-rule: { label: 'Gast, den HA nicht wiederherstellen kann' }
  pair-qdevice: { label: '2 Nodes mit QDevice (ohne HA)' }
  trio-one-replica: { label: '3 Nodes mit einem Replikat (ohne HA)' }
  trio-two-replicas: { label: '3 Nodes mit zwei Replikaten (ohne HA)' }
  no-ha: { label: 'Cluster, der HA nie genutzt hat' }
  during-backup: { label: 'Ausfall während eines Backups' }
  lvm-thin: { label: 'Volume auf LVM-Thin' }
  linked-clone: { label: 'Linked Clone ohne Replikat' }
  cloud-init: { label: 'VM mit Cloud-Init' }
  moved-to-lvm-thin: { label: 'auf LVM-Thin verschobene Disk' }
  scratch-disk: { label: 'Entbehrliche Disk ohne Replikat' }
  scratch-volume: { label: 'Entbehrliches Container-Volume ohne Replikat' }
  node-outside: { label: 'Node, der außerhalb des Clusters läuft' }
