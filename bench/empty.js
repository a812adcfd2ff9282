// oxlint-disable unicorn/no-empty-file -- the time that this program takes is the runtime's own
