# yaml-language-server: $schema=../exercise.schema.json#/$defs/texts
title: Eine VM starten
intro: VM 100 ist auf PMX1 installiert, aber ausgeschaltet.
steps:
  start:
    title: Die VM starten
    task: Starten Sie VM 100 und warten Sie, bis sie gebootet hat.
    hints:
      - "`qm` verwaltet virtuelle Maschinen."
      - "`qm start 100`"
    done: Die VM antwortet ihren Clients.
