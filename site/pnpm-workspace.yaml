# This file makes the folder a workspace of its own, so that the root's install leaves these tools out.
# The settings are those of the root, where their reasons are.
minimumReleaseAge: 10080
ignoreScripts: true
nodeVersion: 26.15.1
