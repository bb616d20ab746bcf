title: Die beschädigte Datei finden und ersetzen
intro: Selbstheilung braucht eine zweite Kopie, doch der Pool archive auf PMX1 hat nur eine Disk. Eine seiner drei Dateien ist beschädigt. Sie finden sie und stellen sie aus dem Backup in `/root/monday` wieder her.
onHardware: Die Befehle sind dieselben. Der monatliche Scrub findet solche Dateien, im besten Fall solange es noch ein gutes Backup gibt. Der ZFS-Dienst ZED meldet den Schaden dann per E-Mail.
steps:
  find:
    title: Die beschädigte Datei finden
    task: Prüfen Sie den Pool archive mit `zpool scrub`. Lassen Sie sich dann mit `zpool status -v` den ausführlichen Status anzeigen.
    predict:
      question: Welchen Zustand wird der Pool haben, wenn der Scrub auf Blöcke stößt, die er nicht reparieren kann?
      why: "`state:` beschreibt die Disks, nicht die Daten. Ein Pool kann ONLINE sein und trotzdem Dateien verloren haben. Lesen Sie immer auch die Zeile `errors:`."
      options:
        online: ONLINE (alle Disks arbeiten)
        degraded: DEGRADED (nutzbar, aber eine Disk ist ausgefallen)
        faulted: FAULTED (nicht nutzbar)
    hints:
      - Ein Scrub liest jeden Block. Danach nennt `zpool status -v` die betroffenen Dateien.
      - "`zpool scrub -w archive; zpool status -v archive`"
    warnings:
      too-early: Die beschädigte Datei wurde schon gelöscht oder ersetzt. Setzen Sie den Schritt zurück und lesen Sie zuerst `zpool status -v archive`.
    questions:
      file:
        question: Welche Datei ist beschädigt?
        why: Der Name steht mit `-v` am Ende von `zpool status`.
        options:
          offer: offer.dat
          accounts: accounts.dat
          photos: photos.dat
    done: Ohne Redundanz kann ZFS die Datei nicht reparieren. Es nennt aber ihren Namen und liefert keine falschen Daten aus.
  restore:
    title: Die Datei wiederherstellen
    task: Ersetzen Sie die Datei in `/archive` durch die Kopie aus `/root/monday` (`cp`). Setzen Sie die Fehlerzähler mit `zpool clear` zurück und starten Sie einen weiteren Scrub.
    hints:
      - Erst ein Scrub nach dem Ersetzen bestätigt die Reparatur. Lief er zu früh, wiederholen Sie `zpool clear` und den Scrub.
      - "`rm /archive/DATEI; cp /root/monday/DATEI /archive/`, dann `zpool sync; zpool clear POOL; zpool scrub -w POOL`"
    warnings:
      back: "`/archive/accounts.dat` fehlt noch oder entspricht nicht dem Backup. Kopieren Sie die Datei mit `cp` aus dem Backup."
      others: Eine der intakten Dateien fehlt oder wurde verändert. Holen Sie sie mit `cp` aus `/root/monday` zurück.
      backup-lost: "Die Kopie in `/root/monday` fehlt oder ist unvollständig. Verwenden Sie das ältere Backup (`cp /root/sunday/accounts.dat /archive/`) und kopieren Sie es auch nach `/root/monday`."
    done: Erst der Scrub bestätigt, dass sonst nichts fehlt. `zpool clear` allein setzt nur die Zähler zurück.
mistake:
  title: Das gute Backup überschreiben
  task: "Jemand startet vor der Reparatur das übliche Backup: `cp /archive/*.dat /root/monday`."
  done: "`cp` hat erst die gute Kopie geleert und ist dann am ersten defekten Block gescheitert. Das Backup dieser Datei vom Montag ist unbrauchbar."
wayBack:
  title: Ein älteres Backup verwenden
  task: Stellen Sie die Datei aus `/root/sunday` wieder her.
  done: Überschreiben Sie nie Ihr einziges Backup. Bewahren Sie mehrere Generationen auf.
