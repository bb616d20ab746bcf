title: Datenverlust beim Stromausfall messen
intro: Auf PMX1 gibt es die Datasets tank/a und tank/b. Sie schreiben in beide dasselbe, ziehen den Stecker und vergleichen.
onHardware: "Datenbanken brauchen `sync=always` nicht: Sie rufen selbst `fsync` auf. Auf echten Disks bremst die Einstellung. Bestätigt eine Disk Daten, die erst in ihrem ungeschützten Cache liegen, hilft auch das ZIL nicht."
steps:
  sync:
    title: Synchrones Schreiben einschalten
    task: Setzen Sie die Eigenschaft `sync` von tank/b so, dass jeder Schreibzugriff synchron ist. Lassen Sie tank/a unverändert.
    hints:
      - "`sync` kennt die Werte `standard`, `always` und `disabled`."
      - "`zfs set sync=always DATASET`"
    warnings:
      unchanged: Auch tank/a hat nicht mehr `sync=standard`. `zfs set sync=standard tank/a` stellt das wieder her.
    done: Jeder Schreibzugriff auf tank/b geht jetzt zuerst ins ZFS Intent Log (ZIL).
  write:
    title: In beide Datasets schreiben
    task: "Starten Sie diese Schleife auf PMX1. Sie schreibt jede Sekunde eine Zeile in beide Logs: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    hints:
      - "Kopieren Sie die Schleife ins Terminal und lassen Sie sie laufen: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    done: Aus Sicht des Programms ist jede Zeile in beiden Logs gespeichert.
  crash:
    title: Den Strom unterbrechen
    task: Trennen Sie PMX1 vom Strom, während die Schleife läuft. Schalten Sie ihn wieder ein und zählen Sie mit `wc -l` die Zeilen beider Logs.
    predict:
      question: Was wird nach dem Neustart in den beiden Logs stehen?
      why: In tank/a fehlen die Zeilen, die erst im RAM lagen. Für tank/b standen sie schon im ZIL, und ZFS hat sie beim Start nachgetragen.
      options:
        complete: Beide sind vollständig.
        a-shorter: Nur in tank/a fehlen die letzten Sekunden.
        both-shorter: In beiden fehlen die letzten Sekunden.
        a-empty: Das Log in tank/a ist unlesbar.
    goals:
      lost: Die Logs zeigen die Folgen des Stromausfalls
    hints:
      - Nutzen Sie nach dem Neustart das Terminal von PMX1 oder SSH von PMX2 aus.
      - "Auf PMX2: `ssh PMX1 wc -l /tank/a/log /tank/b/log`"
    warnings:
      loop-stopped: "Beim Stromausfall lief die Schleife nicht mehr. Starten Sie sie auf PMX1 erneut und trennen Sie den Strom, während sie läuft: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    questions:
      missing:
        question: Wie viele Zeilen fehlen im kürzeren Log?
        why: "Mehr als etwa fünf werden es nie: So lange bleibt eine Transaktionsgruppe offen."
        errors:
          left: So viele sind noch da.
    done: Der Pool ist ohne fsck konsistent. Die in tank/a fehlenden Zeilen lagen noch in der offenen Transaktionsgruppe.
