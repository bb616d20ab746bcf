title: Ceph-Probleme trotz Quorum finden
intro: Der Cluster hat Quorum, aber sein Storage hat zwei Probleme. Sie finden und beheben beide.
onHardware: "Die Befehle sind dieselben. Ist die Disk wirklich tot, ersetzen Sie ihr OSD: `ceph osd out`, `pveceph osd destroy`, neue Disk, `pveceph osd create`. Warten Sie vor der nächsten Disk auf HEALTH_OK und fragen Sie `ceph osd ok-to-stop`. Nach zehn Minuten nimmt Ceph ein fehlendes OSD selbst heraus; bei drei Nodes hilft das nicht, denn ein vierter Platz für die dritte Kopie fehlt."
steps:
  disk:
    title: Den Status von Ceph lesen
    task: "`pvecm status` meldet auf PMX1 „Quorate: Yes“, aber eine Disk hat sich gelöst. Sehen Sie mit `ceph -s` und `ceph osd tree` nach, wie Ceph das meldet und welches OSD (Object Storage Daemon) betroffen ist. Stecken Sie die Disk dann wieder ein."
    predict:
      question: Was wird Ceph brauchen, sobald die Disk zurück ist?
      options:
        catches-up: "Nichts: Es holt von selbst auf."
        recreate: Sie müssen das OSD neu anlegen.
        repair: Sie müssen eine Reparatur starten.
      why: Das OSD ist wieder gestartet und hat die verpassten Schreibzugriffe von den beiden anderen geholt.
    warnings:
      lowered: Der Pool vm_nvme steht nicht mehr auf drei Kopien. Führen Sie `ceph osd pool set vm_nvme size 3` aus.
    buttons:
      plug-disk PMX3 nvme0n1: Disk wieder einstecken
    hints:
      - In `ceph osd tree` steht bei einem OSD „down“.
      - "`ceph osd tree` listet jedes OSD unter seinem Host auf. Wählen Sie „Disk wieder einstecken“ und verfolgen Sie `watch ceph -s`; Strg-C beendet die Anzeige."
    done: Ceph lief ohne die Disk mit zwei Kopien weiter. `pvecm status` zeigt solche Probleme nicht an.
  pool:
    title: Eine riskante Pool-Einstellung korrigieren
    task: Vergleichen Sie die Pools mit `ceph osd pool ls detail`. `min_size` gibt an, wie viele Kopien zum Schreiben nötig sind. Gleichen Sie den abweichenden Pool mit `ceph osd pool set` an.
    warnings:
      other-setting: Die Pools weichen noch voneinander ab. Prüfen Sie `ceph osd pool ls detail` und stellen Sie jeden mit `ceph osd pool set` auf `size` 3 und `min_size` 2.
    hints:
      - Suchen Sie nach `min_size 1`.
      - "`ceph osd pool set POOL min_size 2`"
    done: "`min_size 1` macht nichts kaputt, solange alles läuft. Erst beim zweiten Ausfall entscheidet die Zahl, ob bestätigte Daten verloren gehen können."
mistake:
  title: size senken, um die Warnung loszuwerden
  task: Jemand senkt `size` von vm_nvme auf 2, damit Ceph die fehlende Kopie nicht mehr meldet.
  done: "Der Pool schreibt weiter und gilt nicht mehr als degradiert. Genau das ist die Gefahr: Er hält ab jetzt nur zwei Kopien, auch wenn die Disk zurück ist, und die nächste defekte Disk hält ihn an."
wayBack:
  title: Zurück auf drei
  task: Setzen Sie `size` wieder auf 3, damit Ceph die dritte Kopie anlegt, sobald die Disk zurück ist.
  done: Der Pool gilt wieder als degradiert, denn es fehlt weiter eine Kopie. Die Warnung verschwindet, wenn die Disk wieder da ist.
