title: Silent Data Corruption erzeugen und reparieren
intro: "Ein RAID-Controller weiß nicht, welche von zwei Kopien stimmt. Dieses Lab zeigt vorab, wie ZFS es herausfindet: Sie beschädigen unbemerkt eine von zwei gespiegelten Disks und sehen, wann ZFS den Schaden erkennt und repariert."
onHardware: Mit Dateien als Disks geht das auf jedem Node genauso. Überschreiben Sie nie eine echte Disk des Pools, um es auszuprobieren. Der monatliche Scrub steht in `/etc/cron.d/zfsutils-linux`.
steps:
  write:
    title: Testdatei schreiben
    task: "Der ZFS-Pool (das Array) ztest auf PMX1 spiegelt zwei Dateien, die als Disks dienen: `/root/d0.img` und `/root/d1.img`. Schreiben Sie mit dem Kopierbefehl `dd` 64 MiB Zufallsdaten aus `/dev/urandom` nach `/ztest/t`."
    hints:
      - "`dd` kopiert `count` Blöcke der Größe `bs` von der Quelle `if` zum Ziel `of`. Nullen belegen keinen Platz, weil ZFS sie komprimiert; überschreiben Sie die Datei in diesem Fall einfach."
      - "`dd if=/dev/urandom of=/ztest/t bs=1M count=64`"
    done: Der Mirror speichert jeden Block zweimal. Anders als ein RAID-Controller hat ZFS zu jedem Block auch eine Prüfsumme abgelegt, einen kurzen Fingerabdruck des Inhalts.
  rot:
    title: Eine Disk des Mirrors beschädigen
    task: Überschreiben Sie mit `dd` 400 MiB von `/root/d1.img` mit Zufallsdaten. Überspringen Sie die ersten 20 MiB (`seek`) und kürzen Sie die Datei nicht (`conv=notrunc`).
    predict:
      question: "`zpool status ztest` zeigt den Zustand des Pools. Was wird der Befehl direkt nach dem Überschreiben melden?"
      why: ZFS prüft einen Block nur, wenn es ihn von der Disk liest. Bis dahin bleibt der Pool ONLINE und zählt keine Fehler.
      options:
        errors: Fehler auf der Disk
        nothing: Keine Fehler
        degraded: Den Zustand DEGRADED (eine Disk ist ausgefallen)
    hints:
      - "`seek` und `count` zählen Blöcke der Größe `bs`. Anfang und Ende der Datei müssen erhalten bleiben, denn an den Labels dort erkennt ZFS die Disk."
      - "`dd if=/dev/urandom of=DATEI bs=1M count=400 seek=20 conv=notrunc`"
    warnings:
      other-intact: Sie haben `/root/d0.img` beschädigt. Diese Disk muss intakt bleiben, damit ZFS reparieren kann. Setzen Sie den Schritt zurück.
      labels: "`/root/d1.img` ist gekürzt oder nicht mehr ONLINE. Setzen Sie den Schritt zurück und verwenden Sie `seek=20 conv=notrunc`."
      wrong-node: "Sie haben `/root/d1.img` auf PMX2 angelegt. Der Pool liegt auf PMX1: Wiederholen Sie den Befehl dort."
    done: Solange niemand die Blöcke liest, bleibt der Schaden unbemerkt. Bei selten genutzten Daten kann das Jahre dauern.
  scrub:
    title: Einen Scrub ausführen
    task: Ein Scrub liest jeden Block und vergleicht ihn mit seiner Prüfsumme. Starten Sie einen Scrub für ztest und sehen Sie sich danach `zpool status -v ztest` an.
    predict:
      question: In welcher Spalte von `zpool status` wird der Scrub Fehler zählen?
      why: READ und WRITE zählen die Fehler, die eine Disk selbst meldet. Diese Disk hat Erfolg gemeldet, aber falsche Daten geliefert. Das zählt ZFS unter CKSUM (Prüfsumme).
      options:
        read: READ
        write: WRITE
        checksum: CKSUM
    hints:
      - Der Befehl heißt `zpool scrub`.
      - "`zpool scrub -w POOL` wartet, bis der Scrub fertig ist. Danach zeigt `zpool status -v POOL` die Zähler."
    warnings:
      nothing-left: "Der Scrub hat nichts mehr gefunden: ZFS repariert Blöcke auch beim normalen Lesen. Wiederholen Sie `dd if=/dev/urandom of=/root/d1.img bs=1M count=400 seek=20 conv=notrunc` und dann den Scrub."
      cleared: Die Zähler wurden schon gelöscht. Setzen Sie den Schritt zurück und lesen Sie sie ab, bevor Sie `zpool clear` ausführen.
    questions:
      count:
        question: Wie viele Fehler zählt `zpool status ztest` für `/root/d1.img`?
        why: ZFS zählt jeden Block, dessen Prüfsumme nicht gestimmt hat, bis Sie die Zähler zurücksetzen.
    done: An den Prüfsummen hat ZFS erkannt, welche Kopie falsch war. So konnte es diese Blöcke von der anderen Disk reparieren.
  clear:
    title: Fehlerzähler zurücksetzen
    task: Die Daten sind repariert. Setzen Sie die Fehlerzähler von ztest mit `zpool clear` zurück, damit neue Fehler auffallen.
    hints:
      - "`zpool clear POOL`"
    warnings:
      mirror: ztest ist kein Mirror aus zwei Disks mehr. Setzen Sie den Schritt zurück.
    done: Kommen die Fehler nach dem nächsten Scrub wieder, prüfen Sie das Kabel und tauschen Sie dann die Disk.
mistake:
  title: Kein regelmäßiger Scrub
  task: Monatelang lief kein Scrub. Erst wird die eine Disk beschädigt, dann an derselben Stelle die andere.
  done: "Es gibt keine intakte Kopie mehr. Der Pool läuft weiter und nennt die verlorene Datei: `/ztest/t`."
wayBack:
  title: Aus dem Backup wiederherstellen
  task: Löschen Sie die genannte Datei und holen Sie sie aus dem Backup. Ein neuer Scrub bestätigt, dass sonst nichts fehlt.
  done: Ein monatlicher Scrub hätte den ersten Schaden behoben, bevor der zweite kam. Auf Proxmox VE ist er schon eingeplant.
