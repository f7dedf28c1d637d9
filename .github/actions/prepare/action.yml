name: Prepare the container
description: Gives a Debian container what the scripts in .ci expect. They install everything else.
runs:
  using: composite
  steps:
    # The checkout belongs to the runner's user, and git refuses another user's repository.
    - run: chown --recursive root:root .
      shell: bash
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
