title: Einen Gast sichern und wiederherstellen
intro: Ein Upgrade in VM 100 auf PMX2 ist misslungen. Die VM trägt seitdem den Tag `upgraded`, und auf dem Storage `local` liegt ein Backup von vorher.
steps:
  backup:
    title: Den jetzigen Stand sichern
    task: Eine Wiederherstellung überschreibt die Disk. Sichern Sie VM 100 deshalb zuerst mit `vzdump` auf `local` und behalten Sie beide Backups.
    hints:
      - "Auf PMX2: `vzdump 100 --storage local --mode snapshot --compress zstd --prune-backups keep-all=1`, dann `pvesm list local --content backup --vmid 100`"
    done: Es gibt jetzt zwei Backups. Im Snapshot-Modus läuft eine VM während des Backups weiter.
  stop:
    title: Die VM herunterfahren
    task: Fahren Sie VM 100 herunter. Eine laufende VM lässt sich nicht überschreiben.
    hints:
      - "Auf PMX2: `qm shutdown 100`, dann `qm status 100`"
    done: Die VM ist aus. Bei einer HA-Ressource führt HA das Herunterfahren aus und lässt die VM gestoppt.
  restore:
    title: Das ältere Backup zurückspielen
    task: Spielen Sie das ältere der beiden Backups mit `qmrestore` über VM 100 zurück. `pvesm list local` zeigt ihre Namen.
    hints:
      - Der Name enthält die Uhrzeit des Backups. Zum Überschreiben einer VM brauchen Sie `--force`.
      - "Auf PMX2: `qmrestore {archive} 100 --storage vmdata --force`"
    done: Disk und Konfiguration sind wieder auf dem Stand vor dem Upgrade.
  start:
    title: Die VM starten
    task: Starten Sie VM 100 und warten Sie, bis sie antwortet.
    hints:
      - "Auf PMX2: `qm start 100`, dann `qm status 100`"
    done: Der wiederhergestellten VM fehlt, was sie zwischen den beiden Backups geschrieben hat. Das lässt sich nur aus dem jüngeren Backup zurückholen.
names:
  guest: { label: Gast-ID }
  node:
    label: Laufender Node
    hint: Auf ihm liegt der Gast oder soll er laufen
  backups:
    label: Backup-Storage
    hint: Name in der Liste der Storages
  archive:
    label: Backup
    hint: "`Volid` in der Liste der Backups"
  storage:
    label: Storage für die Disks
    hint: Name in der Storage-Liste
  lost:
    label: Ausgefallener Node
    hint: Der Node, unter dem der Baum den Gast zeigt
  job:
    label: Replikationsjob
    hint: Gast und Job, mit Bindestrich verbunden
  copy:
    label: ID der Kopie
    hint: Eine, die kein Gast hat
variants:
  copy: { label: Kopie unter neuer ID }
  container-copy: { label: Kopie eines Containers }
  power-unknown: { label: 'Node, der vielleicht noch läuft' }
  deleted: { label: gelöschter Gast (Stand des Backups) }
  keep-last: { label: Storage mit nur einem aufbewahrten Backup }
  failed-backup: { label: fehlgeschlagenes Backup bei intaktem Replikat }
  lost-node: { label: verlorener Node }
  lost-node-ha: { label: verlorener Node mit HA }
  other-node: { label: Gast auf anderem Node }
  excluded-volume: { label: Volume ohne Backup }
  locked: { label: gesperrter Gast }
  backup-only: { label: 'Backup ohne Wiederherstellung' }
  pair-qdevice: { label: 'Wiederherstellung auf 2 Nodes mit QDevice' }
  failed-over: { label: 'noch nicht gerettetes Original' }
  lost-container: { label: 'Container eines verlorenen Nodes' }
  ceph: { label: 'Ceph' }
  node-away: { label: 'Gast, der auf seinem vorübergehend fehlenden Node bleibt' }
