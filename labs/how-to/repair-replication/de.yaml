title: Die Replikation reparieren
intro: VM 100 läuft auf PMX1, aber ihre Replikation auf PMX2 schlägt seit einer Weile fehl. Einen Failover gab es nicht.
steps:
  check:
    title: Den Fehler lesen
    task: Finden Sie auf PMX1 heraus, warum der Job 100-0 fehlschlägt.
    hints:
      - Der Status des Jobs und das Ende seines Logs nennen den Fehler.
      - "Auf PMX1: `pvesr status`, `cat /var/log/pve/replicate/100-0`, dann `qm status 100`"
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
    task: Benennen Sie auf PMX2 das Replikat `tank/vm-100-disk-0` mit `zfs rename` in `tank/old-replica-100` um. Starten Sie dann auf PMX1 den Job 100-0.
    warnings:
      source: VM 100 muss auf PMX1 weiterlaufen. Setzen Sie den Schritt zurück.
    hints:
      - Arbeiten Sie auf dem Ziel. Das gleichnamige Volume auf PMX1 ist die echte Disk der VM.
      - "Auf PMX2: `zfs rename tank/vm-100-disk-0 tank/old-replica-100`. Dann auf PMX1: `pvesr schedule-now 100-0`"
    done: Der Job hat die ganze Disk übertragen.
  verify:
    title: Das alte Replikat löschen
    task: Prüfen Sie, dass der Job `OK` meldet. Löschen Sie dann `tank/old-replica-100` auf PMX2 mit `zfs destroy -r`. Das ist nur sicher, weil es keinen Failover gab; sonst enthielte dieses Volume Daten, die es nirgends mehr gibt.
    hints:
      - "Auf PMX1: `pvesr status`. Dann auf PMX2: `zfs destroy -r tank/old-replica-100`"
    done: Beide Nodes haben wieder denselben Snapshot. Der nächste Lauf sendet also nur die Änderungen.
