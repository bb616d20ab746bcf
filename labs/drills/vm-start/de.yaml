title: Eine VM startet nicht
intro: Zwei Nodes, eine ausgeschaltete VM und eine Kollegin, die sie dringend braucht.
from: Buchhaltung
steps:
  ticket:
    task: VM {vm} (`{vmName}`) auf {a} ist aus. Wenn ich auf „Start“ klicke, kommt nur eine Fehlermeldung. Wir brauchen sie für den Monatsabschluss.
    hints:
      - 'Starten Sie die VM selbst (`{a}# qm start {vm}`) und lesen Sie die Meldung. Die früheren Tasks zeigen, was zuvor geschah (`{a}# pvenode task list`).'
variants:
  node-off:
    label: Der zweite Node war ausgeschaltet.
    cause: '{b} war ausgeschaltet. Mit einer von zwei Stimmen hat {a} kein Quorum und startet keine Gäste.'
    fix: Schalten Sie {b} ein und starten Sie die VM. `pvecm expected 1` ist nur vertretbar, solange {b} sicher aus ist. Auf Dauer hilft ein QDevice.
    trap: '`pvecm delnode` beseitigt die Meldung, aber {b} kann danach nicht einfach zurückkehren.'

  links-down:
    label: Beide Corosync-Links waren getrennt.
    cause: 'Beide Corosync-Links waren unterbrochen: zuerst unbemerkt `eno3` an {b}, dann `eno2` an {a}. Beide Nodes liefen, aber keiner hatte Quorum.'
    fix: Lassen Sie beide Kabel neu stecken und starten Sie die VM. Überwachen Sie jeden Link einzeln.
    trap: '`pvecm expected 1` hilft sofort. Tut jemand dasselbe auf {b}, ändern beide Seiten `/etc/pve`, und eine verliert ihre Änderungen.'

  stale-lock:
    label: Ein Task hatte einen Lock hinterlassen.
    cause: 'Jemand hat den Snapshot `before-update` direkt mit `zfs destroy` gelöscht. Als Proxmox VE ihn später löschen sollte, brach der Task ab und ließ seinen Lock in der Konfiguration der VM stehen. Ein Neustart des Nodes hilft nicht: Er entfernt nur Backup-Locks.'
    fix: Vergewissern Sie sich, dass kein Task mehr läuft. Entfernen Sie erst dann den Lock mit `qm unlock` und den Rest des Snapshots mit `qm delsnapshot --force`. `qm start --skiplock` lässt den Lock stehen.
    trap: Die VM ist nicht beschädigt. Wer das letzte Backup zurückspielt, verwirft alles, was sie seitdem geschrieben hat.
wrongCauses:
  storage-full: Der Storage der VM war vollgelaufen.
  no-memory: Dem Node fehlte freier Arbeitsspeicher.
  corosync-stopped: Corosync war auf einem Node deaktiviert.
