title: Den HA-Fehlerzustand beheben
intro: PMX1 ist ausgefallen. HA hat VM 100 auf PMX2 verschoben, versucht aber nicht mehr, sie dort zu starten.
steps:
  check:
    title: Die Ursache finden
    task: Sehen Sie sich den HA-Status an. Lesen Sie dann auf PMX2 mit `journalctl -u pve-ha-lrm -n 20` nach, warum der Start fehlschlug.
    hints:
      - "Auf PMX2: `ha-manager status` und `journalctl -u pve-ha-lrm -n 20`"
    questions:
      cause:
        question: Warum ließ sich VM 100 nicht starten?
        options:
          quorum: PMX2 hatte kein Quorum.
          iso: Das ISO-Image in ihrem CD-Laufwerk fehlt.
          disk: Ihre Disk fehlt.
        why: Das Log nennt ein Volume unter `local:iso/`, das nicht existiert.
  disable:
    title: Die Ressource deaktivieren
    task: Setzen Sie den angeforderten Status der HA-Ressource `vm:100` auf `disabled`.
    hints:
      - "Auf PMX2: `ha-manager set vm:100 --state disabled`"
    done: Der Fehlerzustand ist gelöscht. Das allein beseitigt seine Ursache nicht.
  fix:
    title: Die Ursache beheben
    task: Nehmen Sie das ISO-Image aus dem CD-Laufwerk `ide2` von VM 100.
    warnings:
      again: Der Start ist wieder fehlgeschlagen, weil die Ursache noch besteht. Setzen Sie die Ressource erneut auf `disabled`.
    hints:
      - "Auf PMX2: `qm set 100 --ide2 none,media=cdrom`"
  start:
    title: Die Ressource starten
    task: Setzen Sie den angeforderten Status von `vm:100` auf `started`.
    hints:
      - "Auf PMX2: `ha-manager set vm:100 --state started`"
    done: VM 100 läuft, und HA verwaltet sie wieder.
names:
  node:
    label: Node des Gasts
    hint: In der Zeile des Gasts im HA-Status
  guest:
    label: Gast-ID
    hint: Die Zahl vor seinem Namen im Ressourcenbaum
  drive:
    label: CD-Laufwerk
    hint: In Klammern unter „Hardware“ der VM
  replica:
    label: Node mit der neuesten Kopie
    hint: Aus der Snapshot-Liste unter „Prüfen“
  holders:
    label: Alle Nodes mit einer Kopie
    hint: Der ausgefallene Node und die mit Replikat
  job:
    label: Replikationsjob
    hint: JobID in der Liste, eine nach der anderen
  rule:
    label: HA-Regel oder Gruppe
    hint: Die angezeigte Regel, sonst ein freier Name
  resources:
    label: Übrige Gäste der Regel
    hint: Ihre `resources` ohne diesen Gast
  spare:
    label: Entbehrliche Disk
    hint: Vor dem ersten Doppelpunkt ihrer Zeile. Nie die System-Disk, meist scsi0
  slot:
    label: Nummer der unbenutzten Disk
    hint: Hinter `unused`, in der Zeile mit dem Namen der ausgehängten Disk
variants:
  stranded-8-4: { label: 'Eine fehlende Disk unter Proxmox VE 8.4' }
  failback-rule: { label: 'Eine vorhandene HA-Regel' }
  node-back: { label: 'Ein zurückgekehrter Node' }
  no-copy: { label: 'Keine erreichbare Kopie der Disk' }
  skipped-disk: { label: 'zweite Disk ohne Replikat' }
  stale-replica: { label: 'Disk, die nicht mehr repliziert wird' }
  container-on-directory: { label: 'Container auf Verzeichnis-Storage' }
  lvm-thin: { label: 'Volume auf LVM-Thin' }
  linked-clone: { label: 'Linked Clone ohne Replikat' }
  shared-rule: { label: 'HA-Regel für mehrere Gäste' }
  moved-to-lvm-thin: { label: 'auf LVM-Thin verschobene Disk' }
  ceph: { label: 'Disks auf Ceph und ZFS' }
  scratch-disk: { label: 'Entbehrliche Disk ohne Replikat' }
  protected-guest: { label: Geschützter Gast mit entbehrlicher Disk }
  back-without-disk: { label: Ein ohne die Disk zurückgekehrter Node }
