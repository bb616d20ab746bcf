title: Lesefehler bis zur Disk verfolgen
intro: Zugriffe auf `/srv/backup` auf PMX1 stocken. Sie finden die defekte Disk und bringen die Daten in Sicherheit.
onHardware: "`smartctl` liegt im Paket `smartmontools`. Jeder Hersteller zählt anders; vergleichen Sie mit baugleichen Disks. Hinter einem RAID-Controller brauchen Sie dafür `-d`."
steps:
  down:
    title: Die Disk finden und prüfen
    task: Finden Sie im Terminal von PMX1 mit `lsblk` die Disk hinter `/srv/backup`. Lesen Sie dann ihre SMART-Werte (`smartctl -a`).
    predict:
      question: Die Disk liefert schon Lesefehler. Wie wird ihr SMART-Gesamturteil lauten?
      why: Das Urteil bleibt PASSED, bis ein Wert in der Spalte VALUE den Schwellwert des Herstellers (THRESH) erreicht. Eine Warnstufe gibt es nicht.
      options:
        passed: PASSED
        warning: WARNING
        failed: FAILED
    hints:
      - "`lsblk`, dann `smartctl -a /dev/DISK`."
    questions:
      disk:
        question: Auf welcher Disk liegt `/srv/backup`?
        why: "`lsblk` zeigt den Einhängepunkt neben der Partition und die Disk darüber."
        options:
          sda: sda
          sdc: sdc
          sde: sde
      errors:
        question: Welchen Rohwert hat `Raw_Read_Error_Rate` dort?
        why: Bei den anderen Disks steht dort 0.
        errors:
          other-disk: Das ist eine andere Disk.
          normalised: Das ist der normalisierte Wert. Der Rohwert steht bei `smartctl` ganz rechts, in der Weboberfläche unter „Wert“.
    done: Die Disk zählt ihre Lesefehler, aber das Dateisystem wertet sie nicht aus. Überwachen Sie die einzelnen SMART-Werte, nicht nur das Gesamturteil.
  safe:
    title: Die Datei auf ZFS kopieren
    task: Der Pool tank ist gespiegelt. Kopieren Sie `/srv/backup/db.dump` nach `/tank`, bevor die Disk ganz ausfällt.
    hints:
      - Der Pool ist unter `/tank` eingehängt.
      - "`cp DATEI /tank/`"
    warnings:
      pool: Der Pool tank ist nicht mehr ONLINE. Setzen Sie den Schritt zurück.
      original: "Das Original fehlt oder ist gekürzt. Behalten Sie es, bis die Kopie geprüft ist: Setzen Sie den Schritt zurück und verwenden Sie `cp`."
    done: "Ab hier merkt ZFS jeden falschen Block. Ob die Datei schon vorher falsch war, weiß es nicht: Dafür bräuchten Sie eine Prüfsumme von damals."
