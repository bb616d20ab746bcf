title: Datenverlust beim Stromausfall messen
intro: Ein Stromausfall trifft synchrone und asynchrone Schreibvorgänge unterschiedlich. Um das zu sehen, schreiben Sie auf PMX1 dasselbe in die Datasets tank/a und tank/b, ziehen den Stecker und vergleichen.
onHardware: "Datenbanken brauchen `sync=always` nicht: Sie rufen selbst `fsync` auf. Auf echten Disks bremst die Einstellung. Bestätigt eine Disk Daten, die erst in ihrem ungeschützten Cache liegen, hilft auch das ZIL nicht."
steps:
  sync:
    title: Synchrones Schreiben einschalten
    task: Mit der Einstellung `sync=always` behandelt ZFS jeden Schreibvorgang als synchron, auch ohne `fsync`. Setzen Sie sie mit `zfs set` für tank/b und lassen Sie tank/a unverändert.
    hints:
      - Nennen Sie nach `zfs set` erst die Einstellung und dann den Namen des Datasets.
      - "`zfs set sync=always DATASET`"
    warnings:
      unchanged: tank/a hat nicht mehr `sync=standard`. `zfs set sync=standard tank/a` stellt das wieder her.
    done: Jeder Schreibvorgang auf tank/b geht jetzt zuerst ins ZFS Intent Log (ZIL).
  write:
    title: In beide Datasets schreiben
    task: "Starten Sie diese Schleife auf PMX1. Sie schreibt in beiden Datasets jede Sekunde eine Zeile in eine Datei: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    hints:
      - "Kopieren Sie die Schleife ins Terminal und lassen Sie sie laufen: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    done: Aus Sicht des Programms ist jede Zeile in beiden Dateien gespeichert.
  crash:
    title: Den Strom unterbrechen
    task: Trennen Sie PMX1 vom Strom, während die Schleife läuft. Schalten Sie ihn wieder ein und zählen Sie mit `wc -l` die Zeilen beider Dateien.
    predict:
      question: Was wird nach dem Neustart in den beiden Dateien stehen?
      why: In tank/a fehlen die Zeilen, die erst im RAM lagen. Für tank/b standen sie schon im ZIL, und ZFS hat sie beim Start nachgetragen.
      options:
        complete: Beide sind vollständig.
        a-shorter: Nur in tank/a fehlen die letzten Sekunden.
        both-shorter: In beiden fehlen die letzten Sekunden.
        a-empty: Die Datei in tank/a ist unlesbar.
    goals:
      lost: Die Dateien zeigen die Folgen des Stromausfalls
    hints:
      - Nutzen Sie nach dem Neustart das Terminal von PMX1 oder SSH von PMX2 aus.
      - "Auf PMX2: `ssh PMX1 wc -l /tank/a/log /tank/b/log`"
    warnings:
      loop-stopped: "Beim Stromausfall lief die Schleife nicht mehr. Starten Sie sie auf PMX1 erneut und trennen Sie den Strom, während sie läuft: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    questions:
      missing:
        question: Wie viele Zeilen fehlen in der kürzeren Datei?
        why: Es fehlen höchstens etwa 5 Zeilen, denn ZFS schreibt alle 5 Sekunden eine Transaktionsgruppe.
        errors:
          left: So viele sind noch da.
    done: Der Pool ist konsistent und brauchte keine Prüfung. Die in tank/a fehlenden Zeilen gehörten zu einer Transaktionsgruppe, die noch nicht geschrieben war.
