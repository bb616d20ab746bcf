title: Snapshots inkrementell übertragen
intro: Sie kopieren ein Dataset in einen zweiten Pool und schicken danach nur noch, was sich geändert hat. So arbeitet auch die Replikation von Proxmox VE.
onHardware: "Die Befehle sind dieselben, auch über das Netz: `zfs send … | ssh HOST zfs recv …`. Die Snapshots `__replicate_…` gehören Proxmox VE. Löschen Sie sie nicht, sonst wird wieder alles übertragen."
steps:
  snapshot:
    title: Einen Snapshot erstellen
    task: Legen Sie auf PMX1 das Dataset tank/demo an, schreiben Sie 32 MiB Zufallsdaten hinein und erstellen Sie den Snapshot @one.
    hints:
      - Das Dataset wird unter `/tank/demo` eingehängt. Zufallsdaten liefert `/dev/urandom`.
      - "`zfs create DATASET`, `dd if=/dev/urandom of=/tank/demo/a bs=1M count=32`, `zfs snapshot DATASET@one`"
    warnings:
      too-small: Der Snapshot ist zu klein. Löschen Sie ihn mit `zfs destroy tank/demo@one` und schreiben Sie zuerst die Daten. Nullen zählen nicht, weil ZFS sie komprimiert.
    done: Der Snapshot war sofort da und belegt nichts. Platz kostet er erst, wenn Sie ändern oder löschen, was er festhält.
  copy:
    title: Den Snapshot übertragen
    task: Übertragen Sie `tank/demo@one` mit `zfs send` und `zfs recv` nach ztest/demo.
    hints:
      - "`zfs send` schreibt in eine Pipe, `zfs recv` liest daraus."
      - "`zfs send SNAPSHOT | zfs recv ZIEL`"
    warnings:
      target-exists: "`zfs recv` legt ztest/demo selbst an. Haben Sie das Dataset vorher erstellt, löschen Sie es mit `zfs destroy -r ztest/demo` und übertragen Sie erneut."
    done: Beim ersten Mal wird alles übertragen. Der gemeinsame Snapshot ist die Basis der nächsten Übertragung.
  change:
    title: Das Delta messen
    task: Schreiben Sie 4 MiB Zufallsdaten in eine zweite Datei und erstellen Sie den Snapshot @two. Schätzen Sie dann das Delta mit `zfs send -nv -i @one tank/demo@two`.
    predict:
      question: Wie viel wird ZFS übertragen müssen, um die Kopie auf den Stand von @two zu bringen?
      why: Ein inkrementeller Stream enthält nur die Blöcke, die seit dem gemeinsamen Snapshot geschrieben wurden.
      options:
        changes: Etwa so viel wie die zweite Datei
        first: Etwa so viel wie die erste Datei
        everything: Beide Dateien
    hints:
      - Schreiben Sie erst die Datei, dann den Snapshot. `-i` nennt den Basis-Snapshot, `-nv` schätzt nur.
      - "`dd if=/dev/urandom of=/tank/demo/b bs=1M count=4`, `zfs snapshot DATASET@two`, `zfs send -nv -i @one DATASET@two`"
    warnings:
      too-early: Der neue Snapshot enthält zu wenig neue Daten. Löschen Sie ihn mit `zfs destroy tank/demo@two`, schreiben Sie die zweite Datei und erstellen Sie ihn erneut.
    questions:
      delta:
        question: Wie groß ist das Delta ungefähr?
        why: Das Delta enthält nur die neuen Blöcke.
    done: "ZFS muss für das Delta nichts vergleichen: Es speichert zu jedem Block, wann er geschrieben wurde."
  delta:
    title: Das Delta übertragen
    task: Aktualisieren Sie ztest/demo mit einer inkrementellen Übertragung auf @two.
    hints:
      - Lassen Sie `-nv` weg und leiten Sie die Ausgabe an `zfs recv`. `-F` setzt das Ziel zuerst auf den gemeinsamen Snapshot zurück.
      - "`zfs send -i @one DATASET@two | zfs recv -F ZIEL`"
    warnings:
      incremental: Für eine inkrementelle Übertragung braucht die Quelle @one und @two und die Kopie @one. Einer dieser Snapshots fehlt. Setzen Sie den Schritt zurück.
    done: "Beide Seiten haben jetzt dieselben zwei Snapshots. @one könnten Sie löschen, @two nicht: Damit beginnt das nächste Delta."
mistake:
  title: In die Kopie schreiben
  task: Jemand legt in der Kopie eine Notiz ab. Weil das nächste Delta abgelehnt wird, erzwingt er es mit `-F`.
  done: "`-F` hat die Notiz ohne Rückfrage verworfen."
wayBack:
  title: Die Kopie schützen
  task: Schreiben Sie die Notiz neu, diesmal ins Original, und setzen Sie die Kopie auf `readonly=on`.
  done: "`zfs recv` funktioniert weiterhin, aber niemand kann die Kopie versehentlich ändern."
