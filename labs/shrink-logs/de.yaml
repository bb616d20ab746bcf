title: Platz schaffen, ohne etwas zu löschen
intro: Jetzt wenden Sie die Einstellungen aus der Lektion an. Auf PMX1 teilen sich die Datasets data/logs und data/db einen kleinen Pool. Die Logs belegen die Hälfte, und die Datenbank braucht heute Nacht 600 MiB.
onHardware: Auf einem neuen Pool ist die Kompression schon an; lassen Sie sie an. `zfs rewrite` gibt es seit OpenZFS 2.3.4. Es wirkt nur auf Dateien, nicht auf VM-Disks (zvols), und die nächste Replikation überträgt diese Dateien vollständig. Einen Bericht über den ARC liefert `arc_summary`, das ab OpenZFS 2.4 (Proxmox VE 9.2) `zarcsummary` heißt. Liegt auch das System auf ZFS, führen Sie nach dem Ändern der ARC-Grenze noch `update-initramfs -u -k all` aus.
steps:
  compress:
    title: Die Logs komprimieren
    task: Setzen Sie mit `zfs set` für data/logs `compression=on`. Das wirkt nur auf neue Blöcke. Lassen Sie ZFS deshalb danach `/data/logs/access.log` mit `zfs rewrite` neu schreiben.
    predict:
      question: Die Logs wiederholen immer dieselbe Zeile. Um welchen Faktor werden sie schrumpfen?
      why: "`compressratio` zeigt den Faktor. Echte Logs wiederholen sich weniger und schrumpfen deshalb längst nicht so stark."
      options:
        below-10: Weniger als 10
        below-100: 10 bis 100
        above-100: Mehr als 100
    hints:
      - Schalten Sie zuerst die Kompression ein; ein früheres `zfs rewrite` müssen Sie wiederholen. Eine Kopie mit `cp` hilft nicht, denn sie würde die alten Blöcke mitbenutzen.
      - "`zfs set compression=on DATASET`, dann `zfs rewrite DATEI`"
    warnings:
      kept: Die Logs werden noch gebraucht und dürfen nicht gelöscht werden. Setzen Sie den Schritt zurück.
      snapshot: Ein Snapshot hält die unkomprimierten Blöcke fest. Suchen Sie ihn mit `zfs list -t snapshot` und löschen Sie ihn mit `zfs destroy`.
    questions:
      ratio:
        question: Welchen Faktor zeigt `zfs get compressratio data/logs`? Geben Sie nur die Zahl ein.
        why: So stark schrumpft nur, was sich ständig wiederholt.
        errors:
          before: Das war der Wert vor dem Neuschreiben.
    done: Kompression gilt nur für neu geschriebene Blöcke. Der frei gewordene Platz steht allen Datasets zur Verfügung.
  limit:
    title: Platz für die Datenbank reservieren
    task: Garantieren Sie data/db mindestens 600 MiB, auch wenn die Logs weiter wachsen. Eine `quota` begrenzt ein Dataset, eine `reservation` hält dagegen Platz für das Dataset frei.
    hints:
      - Geben Sie mit `zfs set` entweder der Datenbank eine `reservation` oder den Logs eine `quota`.
      - "`zfs set reservation=600M data/db`"
    warnings:
      logs: Die Logs werden noch gebraucht und dürfen nicht gelöscht werden. Setzen Sie den Schritt zurück.
      wrong-dataset: Sie haben den Logs Platz garantiert, nicht der Datenbank. Nehmen Sie das mit `zfs set reservation=none data/logs` oder `zfs set quota=none data/db` zurück.
    done: Anders als eine Partitionsgröße können Sie Reservierung und Quota jederzeit ändern.
  cache:
    title: Den ARC begrenzen
    task: Begrenzen Sie auf PMX1 den Lesecache (ARC) auf 1 GiB. Schreiben Sie die Zahl der Bytes nach `/sys/module/zfs/parameters/zfs_arc_max`; das wirkt sofort. Setzen Sie `zfs_arc_max` auch in `/etc/modprobe.d/zfs.conf`, damit es einen Neustart übersteht.
    hints:
      - 1 GiB sind `1073741824` Byte. Die Zeile in `zfs.conf` beginnt mit `options zfs`.
      - '`echo BYTES > /sys/module/zfs/parameters/zfs_arc_max`, `echo "options zfs zfs_arc_max=BYTES" > /etc/modprobe.d/zfs.conf`'
    done: Der ARC schrumpft nicht immer schnell genug für eine startende VM. Mit einer festen Grenze wissen Sie, wie viel RAM den Gästen bleibt. Planen Sie auf einem echten Node mindestens 2 GiB plus 1 GiB je TiB des Pools ein.
mistake:
  title: Kompression ohne Neuschreiben
  task: Jemand setzt nur `compression=on` und erwartet freien Platz.
  done: "`compressratio` bleibt bei `1.00x`. Was schon auf der Disk liegt, fasst ZFS nicht an."
wayBack:
  title: Neu schreiben
  task: "`zfs rewrite` schreibt die Blöcke der Datei neu, diesmal komprimiert."
  done: Bei vielen Dateien geht es mit `zfs rewrite -r ORDNER`. Ältere Snapshots halten die unkomprimierten Blöcke allerdings fest.
