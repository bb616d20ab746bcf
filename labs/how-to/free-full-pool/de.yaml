title: Einen vollen Pool freiräumen
intro: Der Pool `tank` auf PMX1 ist fast voll, obwohl eine große Importdatei gelöscht wurde. VM 100 und die Datei `/tank/archive/records.tar` werden noch gebraucht.
steps:
  check:
    title: Den Verbraucher finden
    task: Finden Sie mit `zfs list` heraus, was `tank` auf PMX1 belegt.
    hints:
      - "`USEDSNAP` belegen Snapshots, `USEDDS` die aktuellen Daten und `USEDREFRESERV` oder `RESERV` eine Reservierung."
      - "Auf PMX1: `zfs list -r -o name,avail,usedsnap,usedds,usedrefreserv,reservation tank`, dann `zfs list -t snapshot -o name,used tank/archive`"
    questions:
      largest:
        question: Was belegt den meisten Platz?
        options:
          files: Die Dateien in `tank/archive`
          snapshot: Ein Snapshot
          reservation: Eine Reservierung
        why: "`tank/import` ist leer, reserviert aber den größten Teil des Pools. Außerdem hält ein Snapshot die gelöschte Datei fest."
  snapshot:
    title: Den Snapshot löschen
    task: Niemand braucht `tank/archive@before-cleanup` noch. Löschen Sie den Snapshot mit `zfs destroy`, nach einem Probelauf mit `-nv`.
    warnings:
      records: "`records.tar` ist gelöscht, wurde aber noch gebraucht. Setzen Sie den Schritt zurück."
      guest: VM 100 läuft nicht mehr. Starten Sie sie oder setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX1: `zfs destroy -nv tank/archive@before-cleanup`, dann `zfs destroy tank/archive@before-cleanup`"
    done: Erst jetzt sind die Blöcke der gelöschten Datei frei.
  reservation:
    title: Die Reservierung aufheben
    task: Das leere Dataset `tank/import` reserviert noch Platz. Setzen Sie seine `refreservation` auf `none`.
    warnings:
      records: "`records.tar` ist gelöscht, wurde aber noch gebraucht. Setzen Sie den Schritt zurück."
      guest: VM 100 läuft nicht mehr. Starten Sie sie oder setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX1: `zfs set refreservation=none tank/import`, dann `zfs list -o name,used,avail tank`"
    done: Der Pool hat wieder Platz, die VM läuft, und `records.tar` ist noch vorhanden.
names:
  node:
    label: Node des Pools
    hint: Wie im Baum der Weboberfläche
  pool:
    label: Pool
    hint: Unter Disks → ZFS; beim System `rpool`
  owner:
    label: Dataset des Snapshots
    hint: Eines mit großem `USEDSNAP` in der ersten Liste
  snapshot:
    label: Snapshot
    hint: Der Teil hinter dem @
  last:
    label: Letzter Snapshot des Bereichs
    hint: Der Teil hinter dem @, weiter unten in der Liste
  guest:
    label: Gast-ID
    hint: Die erste Zahl im Namen der Disk
  paused:
    label: ID der pausierten VM
  reserved:
    label: Dataset mit Reservierung
    hint: Aus der zweiten Liste unter „Prüfen“
  file:
    label: Zu löschende Datei
    hint: Ihr ganzer Pfad in der Liste oben
  logFile:
    label: Zu leerende Logdatei
    hint: Ihr ganzer Pfad in der Liste oben
  folder:
    label: Dataset mit Dateien
    hint: Aus der ersten Liste unter „Prüfen“
variants:
  guest-snapshot: { label: Snapshot eines Gasts }
  no-space: { label: Restlos voller Pool }
  halted-vm: { label: Eine VM im Zustand io-error }
  replica: { label: Snapshot auf einem Replikat }
  leftover: { label: Snapshot eines gelöschten Replikationsjobs }
  leftover-beside-job: { label: Einer von zwei Replikationsjobs gelöscht }
  disabled-job: { label: Snapshot eines bestehenden Replikationsjobs }
  rescued-original: { label: Nach einem Failover gerettetes Original }
  zfs-root: { label: 'Voller rpool, mit HA' }
  system-disk: { label: 'System-Disk voller ISO-Images' }
  only-snapshot: { label: 'Voller rpool, in dem nur ein Snapshot entbehrlich ist' }
  system-log: { label: 'System-Disk voller Logs' }
  data-files: { label: 'Daten-Pool voller Dateien' }
  files-and-reservation: { label: 'Dateien und eine Reservierung, aber kein Snapshot' }
  snapshots-needed: { label: 'Snapshots, die noch gebraucht werden' }
  shared-snapshots: { label: 'Daten, die zwei Snapshots gemeinsam festhalten' }
  shared-guest-snapshots: { label: 'Daten, die zwei Snapshots eines Gasts festhalten' }
  range-with-replication: { label: Bereich mit einem Snapshot der Replikation }
  plain-reservation: { label: Dataset mit einfacher Reservierung }
  zfs-root-log: { label: rpool voller Logs }
  zfs-root-files: { label: 'Backups in einem Dataset von rpool' }
  system-disk-overlooked: { label: 'Volle System-Disk, die für einen Daten-Pool gehalten wurde' }
