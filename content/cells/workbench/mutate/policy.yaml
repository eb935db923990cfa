# Paste a MutatingAdmissionPolicy here, with its binding.
