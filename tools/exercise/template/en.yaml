# yaml-language-server: $schema=../exercise.schema.json#/$defs/texts
title: Start a VM
intro: VM 100 is installed on PMX1, but it is off.
steps:
  start:
    title: Start the VM
    task: Start VM 100 and wait until it has booted.
    hints:
      - "`qm` manages virtual machines."
      - "`qm start 100`"
    done: The VM responds to its clients.
