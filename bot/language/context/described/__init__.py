"""除了支委都通知一下; 告诉明天请假的: who is to be told is described, and the roster has to say who that is [decision 267]."""
