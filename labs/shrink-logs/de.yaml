title: Platz schaffen, ohne etwas zu löschen
intro: Auf PMX1 teilen sich data/logs und data/db einen kleinen Pool. Die Logs belegen die Hälfte, und die Datenbank braucht heute Nacht 600 MiB.
onHardware: Auf einem neuen Pool ist die Kompression schon an; lassen Sie sie an. `zfs rewrite` gibt es seit OpenZFS 2.3.4. Es wirkt nur auf Dateien, nicht auf VM-Disks (zvols), und die nächste Replikation überträgt diese Dateien vollständig. Einen Bericht über den ARC liefert `arc_summary`, das ab OpenZFS 2.4 (Proxmox VE 9.2) `zarcsummary` heißt. Liegt auch das System auf ZFS, führen Sie nach dem Ändern der ARC-Grenze noch `update-initramfs -u -k all` aus.
steps:
  compress:
    title: Die Logs komprimieren
    task: Schalten Sie `compression` für data/logs ein. Schreiben Sie dann `/data/logs/access.log` mit `zfs rewrite` neu, damit auch die vorhandenen Blöcke komprimiert werden.
    predict:
      question: Die Logs wiederholen immer dieselbe Zeile. Um welchen Faktor werden sie schrumpfen?
      why: "`compressratio` zeigt den Faktor. Echte Logs wiederholen sich weniger und schrumpfen deshalb längst nicht so stark."
      options:
        below-10: Weniger als 10
        below-100: 10 bis 100
        above-100: Mehr als 100
    hints:
      - Setzen Sie zuerst die Eigenschaft; ein früheres `zfs rewrite` müssen Sie wiederholen. `cp` genügt nicht, denn es klont die alten Blöcke nur.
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
    task: Garantieren Sie data/db mindestens 600 MiB, auch wenn die Logs weiter wachsen.
    hints:
      - Setzen Sie eine Garantie für die Datenbank (`reservation`) oder eine Obergrenze für die Logs (`quota`).
      - "`zfs set reservation=600M data/db`"
    warnings:
      logs: Die Logs werden noch gebraucht und dürfen nicht gelöscht werden. Setzen Sie den Schritt zurück.
      wrong-dataset: Sie haben den Logs Platz garantiert, nicht der Datenbank. Nehmen Sie das mit `zfs set reservation=none data/logs` oder `zfs set quota=none data/db` zurück.
    done: Anders als eine Partitionsgröße können Sie diese Eigenschaft jederzeit ändern.
  cache:
    title: Den ARC begrenzen
    task: "Begrenzen Sie auf PMX1 den Lesecache (ARC) mit dem Parameter `zfs_arc_max` auf 1 GiB, angegeben in Byte: sofort unter `/sys/module/zfs/parameters/`, dauerhaft in `/etc/modprobe.d/zfs.conf`."
    hints:
      - 1 GiB sind `1073741824` Byte. Die Zeile in `zfs.conf` beginnt mit `options zfs`.
      - '`echo BYTES > /sys/module/zfs/parameters/zfs_arc_max`, `echo "options zfs zfs_arc_max=BYTES" > /etc/modprobe.d/zfs.conf`'
    done: "Nötig ist das selten: Brauchen Gäste RAM, gibt der ARC ihn zurück. Eine feste Grenze macht den Rest aber berechenbar."
mistake:
  title: Kompression ohne Neuschreiben
  task: Jemand setzt nur `compression=on` und erwartet freien Platz.
  done: "`compressratio` bleibt bei `1.00x`. Was schon auf der Disk liegt, fasst ZFS nicht an."
wayBack:
  title: Neu schreiben
  task: Die Datei wird an Ort und Stelle neu geschrieben, diesmal komprimiert.
  done: Bei vielen Dateien geht es mit `zfs rewrite -r ORDNER`. Ältere Snapshots halten den alten Platz allerdings fest.
