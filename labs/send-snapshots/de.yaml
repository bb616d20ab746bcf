title: Snapshots inkrementell übertragen
intro: Die Replikation erstellt einen Snapshot, sendet die Differenz und beginnt von vorn. Hier tun Sie das von Hand, vom Pool tank in den zweiten Pool ztest, der für PMX2 steht.
onHardware: "Die Befehle sind dieselben, auch über das Netz: `zfs send … | ssh HOST zfs recv …`. Snapshots namens `__replicate_…` gehören zur Replikation von Proxmox VE. Löschen Sie sie nicht, sonst wird wieder alles übertragen."
steps:
  snapshot:
    title: Einen Snapshot erstellen
    task: Legen Sie auf PMX1 das Dataset tank/demo an (`zfs create`) und schreiben Sie darin 32 MiB Zufallsdaten in eine Datei (`dd`). Erstellen Sie dann einen Snapshot namens `tank/demo@one` (`zfs snapshot`).
    hints:
      - Das Dataset erscheint als Verzeichnis `/tank/demo`. `dd` kopiert `count` Blöcke der Größe `bs` von `if` nach `of`, und `/dev/urandom` liefert Zufallsdaten.
      - "`zfs create DATASET`, `dd if=/dev/urandom of=/tank/demo/a bs=1M count=32`, `zfs snapshot DATASET@one`"
    warnings:
      too-small: Der Snapshot ist zu klein. Löschen Sie ihn mit `zfs destroy tank/demo@one` und schreiben Sie zuerst die Daten. Nullen zählen nicht, weil ZFS sie komprimiert.
    done: Der Snapshot eines Dateisystems oder einer Thin-Disk ist sofort da und belegt nichts. Platz kostet er erst, wenn Sie ändern oder löschen, was er festhält.
  copy:
    title: Den Snapshot übertragen
    task: "`zfs send` gibt einen Snapshot als Datenstrom aus, und `zfs recv` (receive) speichert diesen Strom in einem Dataset. Übertragen Sie damit `tank/demo@one` nach ztest/demo."
    hints:
      - Verbinden Sie beide Befehle mit einer Pipe (`|`). Sie reicht die Ausgabe des ersten an den zweiten weiter.
      - "`zfs send SNAPSHOT | zfs recv ZIEL`"
    warnings:
      target-exists: "`zfs recv` legt ztest/demo selbst an. Haben Sie das Dataset vorher erstellt, löschen Sie es mit `zfs destroy -r ztest/demo` und übertragen Sie erneut."
    done: Beim ersten Mal wird alles übertragen. Beide Pools haben jetzt den Snapshot @one, auf dem die nächste Übertragung aufbauen kann.
  change:
    title: Die Differenz messen
    task: "Schreiben Sie 4 MiB Zufallsdaten in eine zweite Datei und erstellen Sie den Snapshot @two. Schätzen Sie dann die Größe der Differenz, ohne sie zu senden: `zfs send -nv -i @one tank/demo@two`"
    predict:
      question: Wie viel wird ZFS übertragen müssen, um die Kopie auf den Stand von @two zu bringen?
      why: ZFS sendet nur die Blöcke, die seit dem gemeinsamen Snapshot beider Pools geschrieben wurden.
      options:
        changes: Etwa so viel wie die zweite Datei
        first: Etwa so viel wie die erste Datei
        everything: Beide Dateien
    hints:
      - Schreiben Sie die Datei, bevor Sie den Snapshot erstellen. `-i` nennt den vorigen Snapshot, und `-nv` schätzt nur die Größe.
      - "`dd if=/dev/urandom of=/tank/demo/b bs=1M count=4`, `zfs snapshot DATASET@two`, `zfs send -nv -i @one DATASET@two`"
    warnings:
      too-early: Der neue Snapshot enthält zu wenig neue Daten. Löschen Sie ihn mit `zfs destroy tank/demo@two`, schreiben Sie die zweite Datei und erstellen Sie ihn erneut.
    questions:
      delta:
        question: Wie groß ist die Differenz ungefähr?
        why: Die Differenz enthält nur die neuen Blöcke.
    done: ZFS findet die Differenz, ohne Daten zu vergleichen, denn es speichert zu jedem Block, wann er geschrieben wurde.
  delta:
    title: Die Differenz übertragen
    task: Bringen Sie ztest/demo auf den Stand von @two, indem Sie nur die Differenz zu @one senden. Das heißt inkrementelle Übertragung (`-i`).
    hints:
      - Wiederholen Sie den letzten Befehl ohne `-nv` und leiten Sie die Ausgabe an `zfs recv`. Dort verwirft `-F` zuerst alle Änderungen an der Kopie seit @one.
      - "`zfs send -i @one DATASET@two | zfs recv -F ZIEL`"
    warnings:
      incremental: Für eine inkrementelle Übertragung braucht die Quelle @one und @two und die Kopie @one. Einer dieser Snapshots fehlt. Setzen Sie den Schritt zurück.
    done: Beide Pools haben jetzt den neuesten Snapshot. @one könnten Sie löschen. @two brauchen Sie noch, weil die nächste Übertragung darauf aufbaut.
mistake:
  title: In die Kopie schreiben
  task: Jemand legt in der Kopie eine Notiz ab. Weil sie verändert ist, lehnt `zfs recv` die nächste Übertragung ab. Also wird diese mit `-F` erzwungen.
  done: "`-F` hat die Notiz ohne Rückfrage verworfen."
wayBack:
  title: Die Kopie schützen
  task: Schreiben Sie die Notiz neu, diesmal ins Original, und setzen Sie die Kopie auf `readonly=on`.
  done: "`zfs recv` funktioniert weiterhin, aber niemand kann die Kopie versehentlich ändern."
