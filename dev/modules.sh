#!/usr/bin/env bash
# Prints Maven's modules. pom.xml lists each one after the modules that it uses.
sed -n 's#.*<module>\(.*\)</module>#\1#p' "$(dirname "$0")/../pom.xml"
