title: Die Migration schlägt fehl
intro: Gleich beginnt die Wartung, und eine VM will den Node nicht verlassen.
from: Serverteam
steps:
  ticket:
    task: '{a} bekommt gleich neuen Arbeitsspeicher. VM {vm} (`{vmName}`) muss vorher nach {b}, aber die Live-Migration bricht ab. Die VM darf nicht ausfallen.'
    hints:
      - 'Wiederholen Sie die Migration (`{a}# qm migrate {vm} {b} --online --with-local-disks`). Vergleichen Sie die Meldung mit der Konfiguration der VM (`{a}# qm config {vm}`).'
variants:
  local-iso:
    label: Die VM nutzte ein lokales ISO-Image.
    cause: Im CD-Laufwerk der VM lag noch ein ISO-Image aus dem lokalen Storage von {a}.
    fix: Werfen Sie das Image aus und migrieren Sie die VM samt ihrer lokalen Disk.
    trap: &trap Wer die VM stoppt und nur ihre Konfiguration verschiebt, lässt die Disk auf {a} zurück.

  snapshot:
    label: Die VM hatte einen lokalen Snapshot.
    cause: Die VM hat einen Snapshot auf lokalem ZFS. Eine Live-Migration kann Snapshots nur mitnehmen, wenn sie repliziert sind.
    fix: Richten Sie die Replikation nach {b} ein und migrieren Sie dann. Wird der Snapshot nicht mehr gebraucht, können Sie ihn auch löschen.
    trap: *trap

  lost-key:
    label: Ein SSH-Schlüssel war nicht mehr eingetragen.
    cause: Beim Aufräumen wurde der SSH-Schlüssel von {a} aus `/etc/pve/priv/authorized_keys` gelöscht. Die Migration läuft über SSH.
    fix: '`pvecm updatecerts` auf {a} trägt den Schlüssel wieder ein.'
    trap: '`StrictHostKeyChecking no` steht in vielen Foren. Es hilft hier nicht und schaltet eine Sicherheitsprüfung ab.'
wrongCauses:
  target-full: Der Storage auf dem Ziel war zu voll.
  passthrough: Die VM nutzte ein durchgereichtes Gerät.
  host-key: Der Host-Schlüssel des Ziels war geändert.
