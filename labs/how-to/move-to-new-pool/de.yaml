title: Auf einen neuen Pool umziehen
intro: VM 100 liegt auf `tank`, einem RAIDZ1, und wird auf PMX2 repliziert. Sie soll im laufenden Betrieb auf einen Mirror umziehen. Jeder Node hat zwei leere Disks, `nvme-A` und `nvme-B`.
steps:
  pools:
    title: Den neuen Pool anlegen
    task: Legen Sie auf beiden Nodes den Pool `tank2` als Mirror aus `nvme-A` und `nvme-B` an. Fügen Sie ihn einmal für den ganzen Cluster als Storage `vmdata2` hinzu.
    hints:
      - Die Replikation braucht auf beiden Nodes denselben Pool-Namen.
      - "Auf PMX1 und auf PMX2: `zpool create -o ashift=12 tank2 mirror nvme-A nvme-B`. Dann auf PMX1: `pvesm add zfspool vmdata2 --pool tank2 --content images,rootdir --sparse 1`"
    done: Beide Nodes haben den neuen Storage.
  ignore:
    title: HA die VM ignorieren lassen
    task: Setzen Sie den angeforderten Status der HA-Ressource `vm:100` auf `ignored`.
    warnings:
      runs: Die VM soll weiterlaufen, aber `stopped` und `disabled` fahren sie herunter. Setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX1: `ha-manager set vm:100 --state ignored`"
    done: Die VM läuft weiter, und HA kann sie auf keinen Node schicken, dem ihre neue Disk fehlt.
  move:
    title: Die Disk verschieben
    task: Verschieben Sie die Disk `scsi0` von VM 100 mit `qm disk move` auf `vmdata2` und behalten Sie die Quelle.
    warnings:
      ignored: HA muss die VM ignorieren, bis PMX2 ihre neue Disk hat. Setzen Sie ihren Status wieder auf `ignored`.
      source: Die alte Disk ist gelöscht, sollte aber bleiben, bis die neue repliziert ist. Setzen Sie den Schritt zurück.
      elsewhere: Eine Kopie der Disk liegt auf `local`, was sich nicht replizieren lässt. Setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX1: `qm disk move 100 scsi0 vmdata2`"
    done: Die VM schreibt jetzt auf den Mirror. Ihre alte Kopie erscheint als `unused0`.
  copy:
    title: Die neue Disk replizieren
    task: Starten Sie den Replikationsjob 100-0 und warten Sie, bis er fertig ist.
    warnings:
      ignored: HA muss die VM ignorieren, bis PMX2 ihre neue Disk hat. Setzen Sie ihren Status wieder auf `ignored`.
    hints:
      - "Auf PMX1: `pvesr schedule-now 100-0`"
    done: PMX2 hat ein Replikat der neuen Disk.
  finish:
    title: Die VM an HA übergeben und die alte Disk löschen
    task: Setzen Sie den angeforderten Status von `vm:100` auf `started`. Entfernen Sie dann die Disk `unused0` der VM.
    hints:
      - "Auf PMX1: `ha-manager set vm:100 --state started`, dann `qm set 100 --delete unused0`"
    done: Ein Failover ist wieder möglich. Die nächste Replikation löscht auch das alte Replikat auf PMX2.
names:
  node:
    label: Node, an dem Sie arbeiten
    hint: Dort läuft der Gast, oder dort bauen Sie den Pool um
  other:
    label: Anderer Node
    hint: Betreibt so lange die Gäste
  pool:
    label: Alter Pool
    hint: Auf der Seite Disks → ZFS des Nodes
  storage:
    label: Storage auf dem alten Pool
    hint: Unter Rechenzentrum → Storage
  backups:
    label: Backup-Storage
    hint: Auf einem anderen Rechner, niemals local
  newPool:
    label: Neuer Pool
    hint: Ein neuer Name, auf jedem Node derselbe
  newStorage:
    label: Neuer Storage
    hint: Ein neuer Name
  disk1:
    label: Erste Disk des neuen Pools
    hint: Ihr Name in /dev/disk/by-id auf diesem Node
  disk2:
    label: Zweite Disk des neuen Pools
    hint: Ihr Name in /dev/disk/by-id auf diesem Node
  dataset:
    label: Dataset des Storage
    hint: Sein ZFS Pool unter Rechenzentrum → Storage
  guest:
    label: Gast-ID
    hint: Die Zahl vor seinem Namen im Ressourcenbaum
  drive:
    label: Disk, die umzieht
    hint: Ihr Name vor dem Doppelpunkt in der Konfiguration, eine Disk nach der anderen
  cd:
    label: Cloud-Init-Laufwerk
    hint: Sein Name vor dem Doppelpunkt
  job:
    label: Replikationsjob
    hint: Gast-ID, Bindestrich und Nummer des Jobs, ein Job nach dem anderen
  snapshot:
    label: Snapshot
    hint: Einer nach dem anderen, außer „current“
  unused:
    label: Nummer der unbenutzten Disk
    hint: Hinter „Unused Disk“, eine nach der anderen
variants:
  single-node: { label: Ein einzelner Node mit freien Schächten }
  two-guests: { label: Gäste auf beiden Nodes }
  snapshots: { label: 'Eine VM mit Snapshots, EFI-Disk und zweiter Disk' }
  tpm: { label: Eine VM mit TPM-Zustand }
  cloud-init: { label: Eine geschützte VM mit Cloud-Init }
  efi-8-4: { label: Eine VM mit EFI-Disk unter 8.4 }
  stopped: { label: Ein gestoppter Gast }
  rebuild: { label: Zwei Nodes ohne freie Schächte }
  rebuild-paused: { label: 'Ohne Schächte, Pause nach dem ersten Node' }
  rebuild-two-guests: { label: 'Ohne Schächte, Gäste auf beiden Nodes' }
  rebuild-container: { label: 'Ohne Schächte, ein Container' }
  rebuild-no-ha: { label: 'Ohne Schächte, ohne HA' }
  rebuild-8-4: { label: 'Ohne Schächte, unter 8.4' }
  rebuild-failback: { label: 'Ohne Schächte, eine HA-Regel mit Failback' }
  rebuild-stopped: { label: 'Ohne Schächte, ein gestoppter Gast' }
  rebuild-unused-disk: { label: 'Ohne Schächte, eine unbenutzte Disk' }
  rebuild-dataset: { label: 'Ohne Schächte, ein Storage auf eigenem Dataset' }
  other-dataset: { label: Ein weiteres Dataset im Pool }
  other-file: { label: Dateien im Pool }
  files-beside-disks: { label: Dateien im Dataset des Storage }
  encrypted: { label: Eine verschlüsselte Disk }
  unused-disk: { label: Eine unbenutzte Disk }
  too-small: { label: Ein zu kleiner neuer Pool }
  failing-job: { label: Ein deaktivierter Replikationsjob }
  no-bays-alone: { label: Ein einzelner Node ohne freie Schächte }
  no-bays-trio: { label: 3 Nodes ohne freie Schächte }
  only-copy: { label: 'Ohne Schächte, eine Disk ohne Replikat' }
  passthrough: { label: 'Ohne Schächte, ein durchgereichtes Gerät' }
