title: Die Replikation reparieren
intro: VM 100 läuft auf PMX1, aber ihre Replikation auf PMX2 schlägt seit einer Weile fehl. Einen Failover gab es nicht.
steps:
  check:
    title: Den Fehler lesen
    task: Finden Sie auf PMX1 heraus, warum der Job 100-0 fehlschlägt.
    hints:
      - Der Status des Jobs und das Ende seines Logs nennen den Fehler.
      - "Auf PMX1: `pvesr status`, dann `cat /var/log/pve/replicate/100-0`"
    questions:
      cause:
        question: Was ist die Ursache?
        options:
          space: Auf dem Ziel ist kein Platz mehr.
          network: Das Ziel ist nicht erreichbar.
          snapshot: Die beiden Kopien haben keinen gemeinsamen Snapshot.
        why: Ohne gemeinsamen Snapshot kann ZFS nicht nur die Änderungen senden. Das Replikat muss neu übertragen werden.
  resync:
    title: Das Replikat neu übertragen
    task: Benennen Sie auf PMX2 das Replikat `tank/vm-100-disk-0` mit `zfs rename` in `tank/old-vm-100-disk-0` um. Starten Sie dann auf PMX1 den Job 100-0.
    warnings:
      source: VM 100 muss auf PMX1 weiterlaufen. Setzen Sie den Schritt zurück.
    hints:
      - Arbeiten Sie auf dem Ziel. Das gleichnamige Volume auf PMX1 ist die echte Disk der VM.
      - "Auf PMX2: `zfs rename tank/vm-100-disk-0 tank/old-vm-100-disk-0`. Dann auf PMX1: `pvesr schedule-now 100-0`"
    done: Der Job hat die ganze Disk übertragen.
  verify:
    title: Das Ergebnis prüfen
    task: Prüfen Sie auf PMX1, dass der Job `OK` meldet.
    hints:
      - "Auf PMX1: `pvesr status`"
    questions:
      old:
        question: Wann darf die umbenannte Disk weg?
        options:
          now: Sobald der Job `OK` meldet
          checked: Wenn die Daten der VM nachweislich vollständig und gesichert sind
          automatic: Der nächste Lauf löscht sie ohnehin.
        why: Der Status besagt nur, dass die Übertragung gelungen ist. Nach einem unbemerkten Failover enthielte die umbenannte Disk Daten, die es sonst nirgends gibt.
    done: Beide Nodes haben wieder denselben Snapshot. Der nächste Lauf sendet also nur die Änderungen.
names:
  node:
    label: Node des Gasts
    hint: Im Ressourcenbaum über dem Gast
  replica:
    label: Ziel-Node
    hint: Die Spalte Target des Jobs, ohne local/
  job:
    label: Fehlschlagender Job
    hint: Gast und Job, mit Bindestrich verbunden
  dataset:
    label: Dataset des Storage
    hint: ZFS-Pool in den Einstellungen des Storage
  disk:
    label: Disk des Gasts
    hint: Im Log, hinter dem Doppelpunkt oder dem letzten Schrägstrich
  pool:
    label: Pool auf dem Node des Gasts
    hint: Auf seiner Seite Disks → ZFS
  misnamed:
    label: Pool auf dem Ziel
    hint: Auf seiner Seite Disks → ZFS
  storage:
    label: ZFS-Storage
    hint: Seine ID unter Rechenzentrum → Storage
  holders:
    label: Alle Nodes mit dem Pool
    hint: Mindestens der Node des Gasts und das Ziel
  guest:
    label: Gast-ID
    hint: Die Spalte Gast des Jobs
  drive:
    label: Disk oder Mount Point
    hint: In Klammern auf der Seite Hardware oder Ressourcen
  network:
    label: Migrationsnetz
    hint: Ein Subnetz, in dem jeder Node eine Adresse hat
  rate:
    label: Drosselung
    hint: In Megabyte pro Sekunde
  gib:
    label: Größe des Volumes
    hint: In GiB, aufgerundet
variants:
  container-grown: { label: 'Container, der seinem Replikat entwachsen ist' }
  two-disks: { label: 'Ein Gast mit zwei Disks' }
  quota: { label: 'Eine Quota auf dem Ziel' }
  pool-name: { label: 'Abweichende Pool-Namen' }
  disabled: { label: 'Ein deaktivierter Job' }
  target-down: { label: 'Ein ausgefallenes Ziel' }
  broken-before-failover: { label: 'Ein Failover seit dem letzten erfolgreichen Lauf' }
  new-job: { label: Ein neuer Job ohne SSH-Zugang }
  source-full: { label: 'Voller Pool auf dem Node des Gasts' }
  target-full: { label: 'Voller Pool auf dem Ziel' }
  host-keys: { label: 'Geänderte Host-Schlüssel' }
  root-key: { label: 'Geänderter Schlüssel von root' }
  sshd-stopped: { label: 'Gestoppter SSH-Dienst' }
  other-job: { label: 'Job, der auf einen anderen wartet' }
  system-full: { label: 'Volle System-Disk' }
  restricted-storage: { label: 'Auf einen Node beschränkter Storage' }
  disk-on-directory: { label: 'Disk, die nicht auf ZFS liegt' }
  volume-on-directory: { label: 'Container-Volume, das nicht auf ZFS liegt' }
  bind-mount: { label: 'Container mit Bind-Mount' }
  migration-network: { label: 'Migrationsnetz ohne Adressen' }
  rate-limit: { label: 'Job, der gedrosselt werden muss' }
  unknown-error: { label: 'Disk auf einem Storage, den es nicht mehr gibt' }
  replica-removed: { label: 'Replikat, das entfernt statt umbenannt wird' }
