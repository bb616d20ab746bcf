title: Einen Gast entsperren
intro: VM 100 auf PMX1 startet nicht mehr. Vor wenigen Minuten hat jemand versucht, ihren Snapshot `before-update` zu löschen.
steps:
  check:
    title: Die Sperre finden
    task: Versuchen Sie, VM 100 zu starten, und lesen Sie die Fehlermeldung. Vergewissern Sie sich, dass kein Task mehr an der VM arbeitet.
    hints:
      - Die Meldung nennt die Sperre in Klammern. Die Task-Liste zeigt, was fehlgeschlagen ist und was noch läuft.
      - "Auf PMX1: `qm start 100`, `qm config 100`, `pvenode task list --source active` und `pvenode task list --errors --vmid 100`"
    questions:
      lock:
        question: Welche Sperre hat VM 100?
        options:
          backup: "`backup`"
          snapshot-delete: "`snapshot-delete`"
          migrate: "`migrate`"
        why: Der Task, der den Snapshot löschen sollte, ist fehlgeschlagen und hat seine Sperre hinterlassen.
  unlock:
    title: Die Sperre aufheben
    task: Es läuft kein Task, die Sperre ist also veraltet. Heben Sie sie auf PMX1 mit `qm unlock 100` auf.
    hints:
      - "Auf PMX1: `qm unlock 100`"
    done: Die Konfiguration lässt sich wieder ändern. Das Entsperren entfernt den halb gelöschten Snapshot nicht daraus.
  start:
    title: Aufräumen und starten
    task: Entfernen Sie den Snapshot `before-update` aus der Konfiguration von VM 100 und starten Sie die VM. Auf der Disk fehlt der Snapshot bereits, deshalb braucht `qm delsnapshot` die Option `--force`.
    hints:
      - Ohne `--force` schlägt das Löschen erneut fehl und hinterlässt eine neue Sperre. Entsperren Sie die VM dann noch einmal.
      - "Auf PMX1: `qm delsnapshot 100 before-update --force`, dann `qm start 100`"
    done: Die VM läuft, und die Ursache der Sperre ist beseitigt.
names:
  node: { label: Node des Gasts }
  guest: { label: Gast-ID }
  snapshot:
    label: Defekter Snapshot
    hint: In eckigen Klammern über `snapstate`
  held:
    label: Disk mit dem Hold
    hint: NAME in der Liste, vor dem @
  tag:
    label: Tag des Holds
    hint: TAG in der Liste
variants:
  backup-lock: { label: laufender Gast mit Backup-Sperre }
  task-running: { label: laufende Migration }
  hibernated: { label: VM im Ruhezustand }
  no-lock: { label: 'Gast ohne Sperre' }
  send-running: { label: 'Snapshot, der gerade übertragen wird' }
  held: { label: 'Snapshot mit Holds' }
  held-8-4: { label: 'Holds unter Proxmox VE 8.4' }
  container-backup-lock: { label: 'Container nach abgebrochenem Backup' }
  snapshot-lock: { label: 'Sperre ohne defekten Snapshot' }
  rollback-lock: { label: 'Sperre eines Rollbacks' }
